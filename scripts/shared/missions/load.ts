import { formatIssue } from "@/lib/content/issues/issue";
import { diskFiles } from "@/lib/content/files/files";
import { listLabs } from "@/lib/content/course/labs";
import { readCourseList } from "@/lib/content/course/course-list";
import { findMissions, readMissions } from "@/lib/content/read/missions";
import { openBuilt } from "@/lib/content/store/built";
import type { Loaded, MissionParts } from "@/lib/content/model/types";
import { BuildFailed, canBuild, root } from "../built-labs";

export type Playable = Pick<MissionParts, "mission" | "answer">;
export type LoadedMission = Loaded<MissionParts> & { readonly id: string };

/**
 * The course's missions without the rest of its content: from their files, or in an installed package from its build.
 * @throws BuildFailed if course.yaml has errors
 */
export async function loadMissions(isWanted: (id: string) => boolean): Promise<LoadedMission[]> {
  if (!canBuild) return fromBuild(isWanted);
  const files = diskFiles(root);
  const { value: manifest, issues, inherited, drafts } = await readCourseList(files);
  if (!manifest) throw new BuildFailed(issues.map(formatIssue).join("\n"));
  const places = await findMissions(files, manifest);
  if (!places.some(({ id }) => isWanted(id))) return [];
  const known = {
    lessons: new Set(manifest.modules.flatMap(({ lessons }) => lessons.map(({ id }) => id))),
    labs: await listLabs(files),
    missions: new Set(places.map(({ id }) => id)),
    inherited,
    drafts,
    // A mission's text has no components.
    terms: new Set<string>(),
    figures: new Set<string>(),
  };
  const folders = await readMissions(files, places, known, ({ id }) => isWanted(id));
  return folders.map((folder) => ({ ...folder, id: folder.place.id }));
}

async function fromBuild(isWanted: (id: string) => boolean): Promise<LoadedMission[]> {
  const store = openBuilt();
  const loaded: LoadedMission[] = [];
  for (const { id } of (await store.missions()).filter((one) => isWanted(one.id))) {
    const mission = await store.missionPart(id, "mission");
    const hints = await store.missionPart(id, "hints");
    const answer = await store.missionPart(id, "answer");
    if (mission?.ok && hints?.ok && answer?.ok) {
      loaded.push({
        id,
        ok: true,
        value: { mission: mission.value, hints: hints.value, answer: answer.value },
        issues: [],
      });
    }
  }
  return loaded;
}
