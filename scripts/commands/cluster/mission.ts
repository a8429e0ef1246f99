/** Finds the missions of `--mission` and `--link`. */
import { alignColumns } from "@/cluster/tools/kubectl/output";
import { formatIssue } from "@/lib/content/issues/issue";
import { closestId } from "@/lib/content/issues/suggest";
import type { MissionParts } from "@/lib/contract/mission";
import { terminalObstacle } from "@/lib/contract/mission-terminal";
import type { Locale } from "@/lib/i18n/locales";
import { clusterMessages } from "./messages";

/** Throws an error for the user if one of the missions has mistakes. */
export async function findMissions(isWanted: (id: string) => boolean): Promise<MissionParts[]> {
  const { loadMissions } = await import("../../shared/missions/load");
  return (await loadMissions(isWanted)).map((loaded) => {
    if (!loaded.ok) throw new Error(loaded.issues.map(formatIssue).join("\n"));
    return loaded.value;
  });
}

const playableMissions = async () =>
  (await findMissions(() => true)).flatMap(({ mission }) =>
    terminalObstacle(mission) ? [] : mission,
  );

export async function listMissions(locale: Locale): Promise<string> {
  const words = clusterMessages[locale].mission;
  const rows = (await playableMissions()).map(({ id, minutes, title }) => [
    id,
    `${minutes} min`.padStart(6),
    title[locale],
  ]);
  return `${alignColumns(rows)}\n\n${words.listed(rows.length)}`.trimStart();
}

/** Throws an error for the user unless the mission can be played with a real client. */
export async function openMission(id: string, locale: Locale): Promise<MissionParts> {
  const words = clusterMessages[locale].mission;
  const [parts] = await findMissions((one) => one === id);
  if (!parts) {
    const ids = (await playableMissions()).map((mission) => mission.id);
    throw new Error(words.unknown(id, closestId(id, ids)));
  }
  const obstacle = terminalObstacle(parts.mission);
  if (obstacle) throw new Error(words.unplayable(id, words.obstacles[obstacle]));
  return parts;
}
