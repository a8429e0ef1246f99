import type { Assignment } from "../assignments/assignments";
import type { Blocker, LabSummary } from "./summary";
import { dayMs, daysLate } from "../assignments/time";

/** `read` is the student's own word. `done` and `late` come only from grades that the server signed. */
export const statuses = ["done", "late", "read", "started", "overdue", "open"] as const;
export type Status = (typeof statuses)[number];

/** One student's standing on one assignment: the same for the table, the CSV, the LMS and the student. */
export interface Result {
  readonly status: Status;
  readonly score: number;
  readonly dueAt: number | null;
  readonly extended: boolean;
  readonly attempts: number;
  readonly stagesPassed: number;
  readonly doneAt?: number;
  /** The attempt that counts, or else the latest. */
  readonly attemptId?: string;
  /** The pass comes from a re-grade. */
  readonly regraded?: boolean;
  readonly blocker?: Blocker;
  readonly stuck: boolean;
}

export interface Work {
  readonly lab?: LabSummary;
  readonly readAt?: number;
  readonly extension?: number;
}

/** Whether an attempt fulfills an assignment of its lab. */
export const fulfills = (attempt: { passed: boolean; stages: readonly string[] }, stage?: string) =>
  attempt.passed || (stage !== undefined && attempt.stages.includes(stage));

export function resultOf(
  assignment: Assignment,
  { lab, readAt, extension = 0 }: Work,
  now: number,
): Result {
  // If the whole class later gets more time than an extension gave, the later date counts.
  const dueAt = assignment.dueAt === null ? null : Math.max(assignment.dueAt, extension);
  const milestones = lab?.milestones ?? [];
  const pass = milestones.find((each) => fulfills(each, assignment.stage));
  const late = daysLate(pass?.at ?? now, dueAt);
  const blocker = pass ? undefined : lab?.blocker;
  let status: Status = lab ? "started" : "open";
  if (pass) status = late > 0 ? "late" : "done";
  else if (readAt !== undefined) status = "read";
  else if (late > 0) status = "overdue";
  return {
    status,
    score: pass ? (assignment.points * Math.max(0, 100 - late * assignment.latePenalty)) / 100 : 0,
    dueAt,
    extended: dueAt !== assignment.dueAt,
    attempts: lab?.attempts ?? 0,
    stagesPassed: assignment.stages.filter((stage) =>
      milestones.some((each) => fulfills(each, stage)),
    ).length,
    doneAt: pass?.at ?? readAt,
    attemptId: pass?.id ?? lab?.latest,
    regraded: pass?.regraded,
    blocker,
    stuck: blocker !== undefined && (blocker.attempts >= 3 || now - blocker.since >= dayMs),
  };
}
