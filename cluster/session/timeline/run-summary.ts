/** Finds out whether a mission would have gone better without one of its commands. */
import { isChange } from "@/lib/contract/fix-review";
import type { Recording } from "@/lib/contract/recording";
import { recordingUntil, type Moment, type TimelineHistory } from "./history";

export interface RunSummary {
  readonly verdict: "open" | "passed" | "failed";
  /** Undefined in a run without traffic. */
  readonly failures: number | undefined;
  /** Virtual ms from the mission's start until its accepted fix. */
  readonly recoveredAfter: number | undefined;
  /** How often the review objected before it accepted the fix. */
  readonly objections: number;
}

export function summarizeRunAt({ grade, traffic, incident }: Moment): RunSummary {
  const { verdict = "open", summary } = grade ?? {};
  return {
    verdict,
    // The debrief's figure leaves out the failures that the review itself has caused.
    failures: summary?.failedRequests ?? traffic?.bad,
    recoveredAfter:
      summary?.recoveredAfter ?? (verdict === "passed" ? incident?.elapsed : undefined),
    objections: summary?.answered.length ?? 0,
  };
}

/** Two runs differ by this much from timing alone. */
const noise = { failures: 2, ms: 5_000 };

/** Whether `other` avoids a broken rule, or passes too, better in some respect and worse in none. */
export function isBetter(other: RunSummary, own: RunSummary): boolean {
  if (own.verdict !== "passed") return own.verdict === "failed" && other.verdict !== "failed";
  if (other.verdict !== "passed") return false;
  const gain = (a = 0, b = 0, tolerance = 0): number => (Math.abs(a - b) > tolerance ? a - b : 0);
  const gains = [
    gain(own.failures, other.failures, noise.failures),
    gain(own.recoveredAfter, other.recoveredAfter, noise.ms),
    gain(own.objections, other.objections),
  ];
  return gains.some((one) => one > 0) && gains.every((one) => one >= 0);
}

/** A command, and the same run without it. */
export interface Experiment {
  readonly line: string;
  readonly at: number;
  readonly recording: Recording;
}

/** Each experiment costs a replay. */
const mostExperiments = 4;
/** The other run gets so many more virtual ms, to finish its review or to break the same rule a little later. */
const grace = 30_000;

/** The moment at which a mission was passed or failed. */
export const endOfMission = ({ moments }: TimelineHistory): Moment | undefined =>
  moments.find(({ grade }) => grade && grade.verdict !== "open");

/** The commands worth leaving out of a mission that has ended: those that the review found risky, and then the latest. */
export function experimentsOn(past: TimelineHistory): Experiment[] {
  const end = endOfMission(past);
  const recording = end && recordingUntil(past, end);
  if (!recording) return [];
  const { inputs } = recording;
  const experiments = inputs.flatMap((input, index) => {
    const lines = input.type === "run" ? input.lines : input.type === "aside" ? [input.line] : [];
    return lines.flatMap((line, place): Experiment[] => {
      if (!isChange(line)) return [];
      const rest = input.type === "run" ? [{ ...input, lines: lines.toSpliced(place, 1) }] : [];
      const others = inputs.toSpliced(index, 1, ...rest);
      return [
        { line, at: input.at, recording: { ...recording, inputs: others, end: end.at + grace } },
      ];
    });
  });
  const deployments = inputs.filter(({ type }) => type === "switch").length;
  // The only change of a completed mission is its fix.
  if (end.grade?.verdict === "passed" && experiments.length + deployments < 2) return [];
  const risky = end.grade?.summary?.risky ?? [];
  const rank = ({ line }: Experiment): number =>
    Number(risky.some((one) => line.startsWith(one.line)));
  return experiments
    .toReversed()
    .sort((a, b) => rank(b) - rank(a))
    .slice(0, mostExperiments);
}
