/** The result of an attempt at a mission, and the share of a task's points that it earns. */
import type { Diagnosis, DiagnosisVerdict } from "./mission-diagnosis";
import type { Report } from "./report";

interface JudgedDiagnosis extends Partial<Diagnosis> {
  readonly verdict: DiagnosisVerdict;
  /** Whether an `unsupported` line was printed before the fix. Results before 1.0 don't say. */
  readonly isBeforeFix?: boolean;
}

/** The facts that a score is computed from. Points are weights within the mission. */
export interface MissionResult {
  /** In the mission's order. No goal counts as reached after a broken rule. */
  readonly goals: readonly { readonly points: number; readonly isReached: boolean }[];
  /** The points for a fix that is safe and lasts. They are 0 in a mission without a review. */
  readonly reviewPoints: number;
  /** Whether all goals were reached, and the review accepted the fix. */
  readonly isComplete: boolean;
  /** Absent if the student was not asked for one. */
  readonly diagnosis?: JudgedDiagnosis | undefined;
}

export interface MissionScore {
  /** The share of the task's points, from 0 to 1. */
  readonly share: number;
  /** The share of the points for the goals and the review, from 0 to 1. */
  readonly fix: number;
  /** The diagnosis that counts. */
  readonly diagnosis: MissionResult["diagnosis"];
}

/** The percentages of a task that asks for a diagnosis. */
export const taskPercentages = { fix: 20, cause: 20, evidence: 20, fixWithEvidence: 40 } as const;

const sumOf = (goals: MissionResult["goals"]): number =>
  goals.reduce((sum, { points }) => sum + points, 0);

function computeFixShare({ goals, reviewPoints, isComplete }: MissionResult): number {
  if (isComplete) return 1;
  const earned = sumOf(goals.filter(({ isReached }) => isReached));
  return earned === 0 ? 0 : earned / (sumOf(goals) + reviewPoints);
}

/**
 * A wrong cause earns nothing, so that a classmate's attempt pays only on a variant with the same
 * cause. A right cause needs a line or a fix, because it could otherwise be a guess.
 */
function computePercent(verdict: DiagnosisVerdict, share: number): number {
  const { fix, cause, evidence, fixWithEvidence } = taskPercentages;
  if (verdict === "wrong") return 0;
  if (verdict === "missing") return fix * share;
  if (verdict === "shown") return cause + evidence + (fix + fixWithEvidence) * share;
  return (fix + cause) * share;
}

/**
 * Scores a student's attempts at one variant. The best fix counts, but only the last diagnosis,
 * because starting over would otherwise let a student name every cause in turn.
 * @param results oldest first
 */
export function scoreMission(results: readonly MissionResult[]): MissionScore {
  const fix = Math.max(0, ...results.map(computeFixShare));
  const diagnoses = results.flatMap(({ diagnosis }) => diagnosis ?? []);
  const diagnosis = diagnoses.filter(({ cause }) => cause !== undefined).at(-1) ?? diagnoses[0];
  if (!diagnosis) return { share: fix, fix, diagnosis };
  return { share: computePercent(diagnosis.verdict, fix) / 100, fix, diagnosis };
}

/** The report as its student may see it. It must not tell them during an exam whether a diagnosis is right. */
export function withoutDiagnosis(report: Report): Report {
  if (!missionResultOf(report)?.diagnosis) return report;
  return { ...report, tests: report.tests.map(({ result: _, ...test }) => test) };
}

/** The result in the report of a replay. Undefined if the replay did not reach its end, or is older than results. */
export function missionResultOf(
  report: Pick<Report, "verdict" | "tests">,
): MissionResult | undefined {
  const result = report.tests[0]?.result as MissionResult | undefined;
  // The server can still refuse a completed replay, if the deployed source fails its lab's tests.
  return result && { ...result, isComplete: report.verdict === "passed" };
}
