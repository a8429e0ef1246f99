/** A checkout and the full package have their own missions. mission-source.student.ts replaces this file in the students' package. */
import { formatIssue } from "@/lib/content/issues/issue";
import type { Mission, MissionParts } from "@/lib/contract/mission";
import { terminalObstacle } from "@/lib/contract/mission-terminal";
import type { ListedMission } from "@/lib/contract/site-index";
import type { Locale } from "@/lib/i18n/locales";

/** A site may withhold the hints or the answer. Their functions then throw a `Refusal` with its reason. */
export interface OpenMission {
  readonly mission: Mission;
  loadHints(): Promise<MissionParts["hints"]>;
  loadAnswer(): Promise<MissionParts["answer"]>;
}

export interface MissionSource {
  /** Leaves out the lessons' small exercises. */
  list(): Promise<readonly ListedMission[]>;
  /** Returns undefined if there is no such mission. */
  open(id: string, locale: Locale): Promise<OpenMission | undefined>;
}

/** Throws an error for the user if one of the missions has mistakes. */
export async function findMissions(isWanted: (id: string) => boolean): Promise<MissionParts[]> {
  const { loadMissions } = await import("../../shared/missions/load");
  return (await loadMissions(isWanted)).map((loaded) => {
    if (!loaded.ok) throw new Error(loaded.issues.map(formatIssue).join("\n"));
    return loaded.value;
  });
}

/** `--missions` opens every mission that it has listed, and each search reads the course again. */
let listed: readonly MissionParts[] | undefined;

export const missionSource: MissionSource = {
  async list() {
    listed = await findMissions(() => true);
    return listed
      .map(({ mission }) => mission)
      .filter(({ kind }) => kind === "mission")
      .map((mission) => ({ ...mission, isPlayable: !terminalObstacle(mission) }));
  },

  async open(id) {
    const found = listed ?? (await findMissions((one) => one === id));
    const parts = found.find(({ mission }) => mission.id === id);
    if (!parts) return undefined;

    const { mission, hints, answer } = parts;
    return { mission, loadHints: async () => hints, loadAnswer: async () => answer };
  },
};
