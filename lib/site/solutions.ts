/** Gives a viewer as much of a lab's reference solution as they may read. */
import type { Viewer } from "@/lib/auth/viewer";
import { solutionOf } from "@/lib/classes/secrecy/access";
import { explainRefusal } from "@/lib/classes/secrecy/explain";
import { recordReferenceView } from "@/lib/classes/secrecy/reference-views";
import type { LabFile, LabManifest } from "@/lib/contract/lab";
import type { SourceFiles } from "@/lib/contract/report";
import type { LabSolutions } from "@/lib/contract/solutions";
import type { StageMap } from "@/lib/contract/stage-map";
import * as messages from "@/lib/i18n/messages/withheld";
import { Problem } from "@/lib/i18n/problem";
import { getCatalog } from "./catalog";
import { classSite } from "./classes";
import { readSolutions, readStageMap } from "./labs";
import { decideOnSite } from "./reference-access";

/** A file that names no stage of the lab may have code of any. */
function listStagesInFile({ groups }: LabManifest, file: LabFile, stageMap: StageMap): string[] {
  const all = groups.map(({ id }) => id);
  if (!all.includes(file.stage ?? "")) return all;
  const declared = Object.values(stageMap[file.path] ?? {}).flat();
  return all.filter((id) => id === file.stage || id === file.lastStage || declared.includes(id));
}

/**
 * Returns the paths of the files that the viewer may read, or "all". It records no view.
 * @throws Problem if they may read none
 */
export async function listOpenFiles(
  viewer: Viewer | null,
  lab: LabManifest,
): Promise<"all" | string[]> {
  const site = { catalog: await getCatalog() };
  const stageMap = await readStageMap(lab);
  const files = lab.files.filter(({ readonly }) => !readonly);
  const parts = files.map((file) =>
    solutionOf(site, lab.id, listStagesInFile(lab, file, stageMap)),
  );
  const stages = lab.groups.map(({ id }) => solutionOf(site, lab.id, [id]));
  const subjects = [solutionOf(site, lab.id), ...parts, ...stages];
  const [whole = "open", ...ofParts] = await decideOnSite(viewer, subjects);
  if (whole === "open") return "all";

  const open = files.filter((_file, index) => ofParts[index] === "open");
  if (open.length > 0) return open.map(({ path }) => path);
  if (!ofParts.includes("open")) throw explainRefusal(whole, "solution", viewer);
  const text = { en: messages.en.sharedFiles, zh: messages.zh.sharedFiles };
  throw new Problem("withheld", { hold: whole.reason }, text);
}

export async function solutionsFor(
  viewer: Viewer | null,
  lab: LabManifest,
  locale: string,
): Promise<LabSolutions> {
  const open = await listOpenFiles(viewer, lab);
  const solutions = await readSolutions(lab, locale);
  if (open === "all") {
    if (viewer) await recordReferenceView(await classSite(), viewer, lab.id, "mission");
    return solutions;
  }

  // A view is recorded for the whole lab, so this one would flag the stages that stay closed.
  const pickOpen = (files: SourceFiles): SourceFiles =>
    Object.fromEntries(Object.entries(files).filter(([path]) => open.includes(path)));
  const { files, translated, stageStarts = {} } = solutions;
  const openStarts = Object.entries(stageStarts).filter(([, { file }]) => open.includes(file));
  return {
    files: pickOpen(files),
    stageStarts: Object.fromEntries(openStarts),
    ...(translated && { translated: pickOpen(translated) }),
    leftOut: { en: messages.en.otherStages, zh: messages.zh.otherStages },
  };
}
