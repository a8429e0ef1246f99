/** Finds the missions of `--mission`. */
import { alignColumns } from "@/cluster/tools/kubectl/output";
import { closestId } from "@/lib/content/issues/suggest";
import type { MissionAnswer } from "@/lib/contract/mission";
import { terminalObstacle } from "@/lib/contract/mission-terminal";
import type { Locale } from "@/lib/i18n/locales";
import { Refusal } from "../../shared/student/messages";
import { clusterMessages } from "./messages";
import { missionSource, type OpenMission } from "./mission-source";

const playableMissions = async () =>
  (await missionSource.list()).filter(({ isPlayable }) => isPlayable);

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
export async function openMission(id: string, locale: Locale): Promise<OpenMission> {
  const words = clusterMessages[locale].mission;
  const parts = await missionSource.open(id, locale);
  if (!parts) {
    const ids = (await playableMissions()).map((mission) => mission.id);
    throw new Error(words.unknown(id, closestId(id, ids)));
  }
  const obstacle = terminalObstacle(parts.mission);
  if (obstacle) throw new Error(words.unplayable(id, words.obstacles[obstacle]));
  return parts;
}

/** Returns the answer with its commands. Throws a refusal if the site withholds them. */
export async function loadSolution(mission: OpenMission): Promise<MissionAnswer> {
  const answer = await mission.loadAnswer();
  if (answer.refusal) throw new Refusal(answer.refusal);
  return answer;
}

/** Returns the result of a request, or the site's refusal of it. */
export function orRefusal<Result>(request: Promise<Result>): Promise<Result | Refusal> {
  return request.catch((error: unknown) => {
    if (error instanceof Refusal) return error;
    throw error;
  });
}
