/** Judges a grade by the student's goal. A report's own `verdict` is always about the whole lab. */
import { readEvidence } from "./report-evidence";
import { type Goal, type Goals, listAskedStages } from "./goal";
import type { Report } from "./report";
import type { StageReference } from "./split-stages";
import { computeStatus, type LabStatus } from "./stage-status";

export interface GoalVerdict {
  readonly goal: Goal;
  /** `partial`: some stages pass, and none of the goal's other stages is known to have a mistake. */
  readonly result: "verified" | "partial" | "failed";
  /** The ids of the stages that the verdict names as passing. */
  readonly passing: readonly string[];
  /** The ids of the goal's stages that don't pass. */
  readonly left: readonly string[];
  /** The run has passed the whole lab. */
  readonly isWholeLab: boolean;
}

/** The status that follows from one run of the server alone. */
export function computeGradeStatus(stages: readonly StageReference[], report: Report): LabStatus {
  return computeStatus({ stages }, readEvidence(report, { source: "server", at: 0 }));
}

/** The ids of the stages whose tests are counted beside a verdict. */
export const listJudgedStages = ({ passing, left }: GoalVerdict): string[] => [...passing, ...left];

export interface RunFacts {
  /** The ids of the stages that fail because of a mistake, and not for lack of code. */
  readonly faulty?: readonly string[];
  /** The id of the submission, if the run is its grade. */
  readonly submission?: string | undefined;
}

/**
 * Judges one run. Its goal is an assignment that it completes, or the first goal that it has begun
 * but not reached, or else the last one that it has reached. If a class has assigned the lab, only
 * the assignments count.
 *
 * @param graded the status that follows from this run's evidence alone
 */
export function judgeGoal(
  goals: Goals,
  graded: LabStatus,
  { faulty = [], submission }: RunFacts = {},
): GoalVerdict {
  const candidates = goals.filter(({ kind }) => kind === goals[0].kind);
  const isPassing = (id: string): boolean => graded.done.includes(id);
  const listLeft = ({ stages }: Goal): string[] =>
    stages.filter((id) => graded.stages.get(id) === "open");
  // A run that passes all tests can still fail the lab, by breaking a limit on the whole run.
  const isReached = (goal: Goal): boolean =>
    goal.stages.length === graded.stages.size
      ? graded.hasPassedAtOnce
      : listLeft(goal).length === 0;
  const reached = candidates.filter(isReached);
  const covered = listAskedStages(reached);
  const isBegun = ({ stages }: Goal): boolean =>
    stages.some((id) => !covered.includes(id) && (isPassing(id) || faulty.includes(id)));
  const isCompletedNow = ({ assignment }: Goal): boolean =>
    assignment?.isSettled === false ||
    (submission !== undefined && assignment?.completedBy === submission);
  const goal =
    reached.findLast(isCompletedNow) ?? candidates.find(isBegun) ?? reached.at(-1) ?? goals[0];

  // The steps of a track build on each other, so its verdict names the earlier ones too.
  const named = goal.assignment ? goal.stages : listAskedStages(candidates);
  const passing = graded.hasPassedAtOnce ? graded.done : named.filter(isPassing);
  const left = listLeft(goal);
  const verdict = { goal, passing, left, isWholeLab: graded.hasPassedAtOnce };
  if (reached.includes(goal)) return { ...verdict, result: "verified" };
  const isPartial =
    passing.length > 0 && left.length > 0 && !left.some((id) => faulty.includes(id));
  return { ...verdict, result: isPartial ? "partial" : "failed" };
}
