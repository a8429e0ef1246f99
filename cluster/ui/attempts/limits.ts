/** The limits of an attempt at a mission, as the page shows them. */
import { recordingLimits } from "@/lib/contract/assigned-mission";
import { isNearDeadline } from "@/lib/contract/mission-deadline";
import { longestMission, longestReplay } from "@/lib/contract/recording";
import type { ConsoleState } from "../store/state";

export type Warning = "nearDeadline" | "nearTime" | "overTime" | "nearSize";

type State = Pick<ConsoleState, "status" | "variant" | "isCopy" | "isReplay">;

/** The share of the size limit at which the page warns. */
const nearSize = 0.75;

/** The time on the cluster's clock by which the student has to finish. Undefined where nothing is at stake. */
export function timeLimitOf({ status, variant, isCopy, isReplay }: State): number | undefined {
  const { verdict, awaitsDiagnosis } = status?.grade ?? {};
  if (variant?.kind !== "mission" || isCopy || isReplay) return undefined;
  if (verdict === "open") return Math.min(longestReplay * 60_000, status?.deadline ?? Infinity);
  return awaitsDiagnosis ? longestReplay * 60_000 : undefined;
}

/** @param bytes the size of the attempt, with the student's code */
export function warningOf(state: State, bytes = 0): Warning | undefined {
  const limit = timeLimitOf(state);
  const { status } = state;
  // The time that a review takes doesn't count.
  if (!status || limit === undefined || status.grade?.review?.state === "running") return undefined;
  const { now } = status.snapshot;
  if (limit === status.deadline && isNearDeadline(now, limit)) return "nearDeadline";
  if (now > longestReplay * 60_000) return "overTime";
  if (now > longestMission * 60_000) return "nearTime";
  return bytes > nearSize * recordingLimits.bytes ? "nearSize" : undefined;
}
