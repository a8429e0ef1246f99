/** How far a student is with the assigned stages of a lab. None of this affects a score. */
import { dayMs } from "../basics/time";
import { listAssignedStages } from "../model/assigned-stages";
import type { Assignment } from "../model/assignments";
import { isLabWork } from "../model/kinds";
import { listPassedStages } from "./passed-stages";
import type { Blocker, LabSummary } from "./summary";

export interface StageProgress {
  /** For a lab: the assigned stages as the lab has them today, and how many have passed. */
  readonly stageCount?: { readonly passed: number; readonly total: number };
  /** The latest attempt's first failure in an assigned stage that the student has begun. */
  readonly blocker?: Blocker;
  /** The work is current, and that test has stopped three attempts in a row, or one for a day. */
  readonly stuck: boolean;
}

interface Situation {
  readonly now: number;
  readonly settled: boolean;
  /** The assignment is open, and not past the student's due date. */
  readonly isRunning: boolean;
}

/** Work without a due date is current for this long after the student's last attempt. */
const currentForMs = 14 * dayMs;

export function describeProgress(
  assignment: Assignment,
  lab: LabSummary | undefined,
  { now, settled, isRunning }: Situation,
): StageProgress {
  if (!isLabWork(assignment)) return { stuck: false };
  const stages = listAssignedStages(assignment);
  const passed = lab ? listPassedStages(assignment.assignedStages, lab.milestones) : [];
  const stageCount = { passed: passed.length, total: stages.length };
  const blocker = lab?.blockers?.find(({ stage }) => stages.includes(stage));
  if (!lab || !blocker || settled || assignment.leftOut) return { stageCount, stuck: false };

  const isAbandoned = assignment.dueAt === null && now - lab.lastAt > currentForMs;
  const isLasting = blocker.attempts >= 3 || now - blocker.since >= dayMs;
  return { stageCount, blocker, stuck: isRunning && !isAbandoned && isLasting };
}
