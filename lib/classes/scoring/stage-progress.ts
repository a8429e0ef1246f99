/** How far a student is with the assigned stages of a lab. None of this affects a score. */
import { dayMs, daysLate, isPastDue } from "../basics/time";
import { listAssignedStages } from "../model/assigned-stages";
import type { Assignment } from "../model/assignments";
import { hasLatePenalty, isLabWork } from "../model/kinds";
import { listPassedStages } from "./passed-stages";
import type { Blocker, LabSummary } from "./summary";

export interface StageProgress {
  /** For a lab: the assigned stages as the lab has them today, and how many have passed. */
  readonly stageCount?: { readonly passed: number; readonly total: number };
  /** The ids of the assigned stages whose pass a re-grade has taken away. */
  readonly lostStages?: readonly string[] | undefined;
  /** The latest attempt's first failure in an assigned stage that the student has begun. */
  readonly blocker?: Blocker;
  /** There is a blocker, and the work is current: it is not due yet, or recent and worth points. */
  readonly isBlocked?: boolean;
  /** The student is blocked, and that test has stopped three attempts in a row, or one for a day. */
  readonly stuck: boolean;
}

interface Situation {
  readonly now: number;
  readonly settled: boolean;
  readonly timeZone: string;
  readonly isOpen: boolean;
  /** The student's own due date. */
  readonly dueAt: number | null;
}

/** The assigned stages that had passed until an instructor let a re-grade lower scores. */
function findLostStages({ assignedStages }: Assignment, lab: LabSummary | undefined) {
  if (!lab?.originalMilestones) return undefined;
  const passed = listPassedStages(assignedStages, lab.milestones);
  const original = listPassedStages(assignedStages, lab.originalMilestones);
  return original.filter((id) => !passed.includes(id));
}

/** Late work, and work without a due date, is current for this long after the student's last attempt. */
const currentForMs = 14 * dayMs;

export function describeProgress(
  assignment: Assignment,
  lab: LabSummary | undefined,
  { now, timeZone, settled, isOpen, dueAt }: Situation,
): StageProgress {
  if (!isLabWork(assignment)) return { stuck: false };
  const stages = listAssignedStages(assignment);
  const passed = lab ? listPassedStages(assignment.assignedStages, lab.milestones) : [];
  const stageCount = { passed: passed.length, total: stages.length };
  const counts = { stageCount, lostStages: settled ? undefined : findLostStages(assignment, lab) };
  const blocker = lab?.blockers?.find(({ stage }) => stages.includes(stage));
  if (!lab || !blocker || settled || assignment.leftOut) return { ...counts, stuck: false };

  const isAhead = dueAt !== null && !isPastDue(now, dueAt);
  const isRecent = now - lab.lastAt <= currentForMs;
  const canEarn = canStillEarn(assignment, { dueAt, stageCount }, now, timeZone);
  const isCurrent = isOpen && (isAhead || (isRecent && canEarn));
  const isLasting = blocker.attempts >= 3 || now - blocker.since >= dayMs;
  return { ...counts, blocker, isBlocked: isCurrent, stuck: isCurrent && isLasting };
}

type Counted = Pick<StageProgress, "stageCount">;

function hasAllStages({ stageCount }: Counted): boolean {
  return stageCount !== undefined && stageCount.total > 0 && stageCount.passed === stageCount.total;
}

/** Whether every assigned stage has passed, but no submission has passed them together. */
export function hasPassedSeparately(result: Counted & Pick<Situation, "settled">): boolean {
  return !result.settled && hasAllStages(result);
}

/** Whether finishing an unfinished assignment now would earn more points. */
export function canStillEarn(
  assignment: Assignment,
  result: Counted & Pick<Situation, "dueAt">,
  now: number,
  timeZone: string,
): boolean {
  // With partial credit, stages that passed in different submissions have earned all that they can.
  if (assignment.partialCredit && hasAllStages(result)) return false;

  if (!hasLatePenalty(assignment)) return !isPastDue(now, result.dueAt);
  const days = daysLate(now, result.dueAt, timeZone);
  return days <= (assignment.lateDays ?? Infinity) && days * assignment.latePenalty < 100;
}
