/** Judges a grade by the student's goal. A report's own `verdict` is always about the whole lab. */
import { readEvidence } from "./report-evidence";
import { type Goal, type Goals, listLeadingGoals } from "./goal";
import type { Report } from "./report";
import type { StageReference } from "./split-stages";
import { computeStatus, type LabStatus } from "./stage-status";

export interface GoalVerdict {
  readonly goal: Goal;
  /** `partial`: some stages pass, and none of the goal's other stages has a mistake to repair. */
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
 * the assignments count. A closed one counts only for a grade that gets no further in the lab.
 *
 * @param graded the status that follows from this run's evidence alone
 */
export function judgeGoal(
  goals: Goals,
  graded: LabStatus,
  { faulty = [], submission }: RunFacts = {},
): GoalVerdict {
  const ofOneKind = goals.filter(({ kind }) => kind === goals[0].kind);
  const candidates = listLeadingGoals(ofOneKind);
  const closed = submission ? ofOneKind.filter((goal) => !candidates.includes(goal)) : [];
  const isPassing = (id: string): boolean => graded.done.includes(id);
  const listLeft = ({ stages }: Goal): string[] =>
    stages.filter((id) => graded.stages.get(id) === "open");
  // A run that passes all tests can still fail the lab, by breaking a limit on the whole run.
  const isReached = (goal: Goal): boolean =>
    goal.stages.length === graded.stages.size
      ? graded.hasPassedAtOnce
      : listLeft(goal).length === 0;
  const reached = candidates.filter(isReached);
  const covered = listStages(reached);
  const isBegun = ({ stages }: Goal): boolean =>
    stages.some((id) => !covered.includes(id) && (isPassing(id) || faulty.includes(id)));
  const isCompletedNow = ({ assignment }: Goal): boolean =>
    assignment?.isSettled === false ||
    (submission !== undefined && assignment?.completedBy === submission);
  const goal =
    reached.findLast(isCompletedNow) ??
    candidates.find(isBegun) ??
    findFurthest([...reached.slice(-1), ...closed.filter(isBegun)], graded) ??
    goals[0];

  // The steps of a track build on each other, so its verdict names the earlier ones too.
  const named = goal.assignment ? goal.stages : listStages(candidates);
  const passing = graded.hasPassedAtOnce ? graded.done : named.filter(isPassing);
  const left = listLeft(goal);
  const verdict = { goal, passing, left, isWholeLab: graded.hasPassedAtOnce };
  if (isReached(goal)) return { ...verdict, result: "verified" };

  const needsRepair = !closed.includes(goal) && left.some((id) => faulty.includes(id));
  const isPartial = passing.length > 0 && left.length > 0 && !needsRepair;
  return { ...verdict, result: isPartial ? "partial" : "failed" };
}

const listStages = (goals: readonly Goal[]): string[] => [
  ...new Set(goals.flatMap(({ stages }) => stages)),
];

/** The goal that has the latest of the lab's stages. */
function findFurthest(goals: readonly Goal[], { stages }: LabStatus): Goal | undefined {
  const latest = [...stages.keys()].findLast((id) => listStages(goals).includes(id));
  return goals.find((goal) => goal.stages.some((id) => id === latest));
}
