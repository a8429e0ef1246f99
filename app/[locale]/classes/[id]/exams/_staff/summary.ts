/** The counts and averages on the staff's pages for an exam. */
import { mean } from "d3-array";
import type { ExamOverview, ExamRow } from "@/lib/classes/exams/overview";
import { compareNames } from "@/lib/classes/gradebook/filter";
import { scoreOfTasks } from "@/lib/contract/exam-tasks";

export const attendances = ["absent", "working", "offline", "finished", "missed"] as const;
export type Attendance = (typeof attendances)[number];

export type Progress = Pick<ExamRow, "phase" | "isOffline" | "tasks" | "makeUp">;

export function attendanceOf({ phase, isOffline }: Progress): Attendance {
  if (phase === "running") return isOffline ? "offline" : "working";
  if (phase === "ended") return "finished";
  return phase === "missed" ? "missed" : "absent";
}

export interface TaskSummary {
  /** The number of students who have the task. */
  readonly drawn: number;
  /** The number of those whose result is final. The other figures count only them. */
  readonly graded: number;
  readonly fullMarks: number;
  /** The average, as a percentage of the task's points. */
  readonly percent: number | null;
}

/** @param source counts only the students who drew this mission or generator */
export function summarizeTask(
  rows: readonly Progress[],
  taskId: string,
  source?: string,
): TaskSummary {
  const resultsOf = ({ tasks }: Progress) =>
    tasks.filter((task) => task.taskId === taskId && task.source === (source ?? task.source));
  const final = rows
    .filter(({ phase }) => phase === "ended")
    .flatMap(resultsOf)
    .filter(({ state }) => state === "graded" || state === "unanswered");
  return {
    drawn: rows.flatMap(resultsOf).length,
    graded: final.length,
    fullMarks: final.filter(({ share }) => share === 1).length,
    percent: mean(final, ({ share }) => 100 * share) ?? null,
  };
}

/** The time between two updates of the page, in ms. Undefined once only an instructor can change the results. */
export function refreshInterval(
  exam: Pick<ExamOverview, "isClosed"> & { readonly rows: readonly Progress[] },
): number | undefined {
  const isActive = ({ phase, tasks }: Progress) =>
    phase === "ready" ||
    phase === "running" ||
    tasks.some(({ state }) => state === "open" || state === "verifying");
  if (exam.rows.some(isActive)) return 10_000;
  const isExpected = ({ phase, makeUp }: Progress) =>
    phase === "waiting" || makeUp?.hasStarted === false;
  return !exam.isClosed || exam.rows.some(isExpected) ? 30_000 : undefined;
}

/** Whether a task that counts waits for an instructor's decision. An override or an excuse is one. */
export const needsDecision = ({ tasks, result }: ExamRow): boolean =>
  result.basis === "pending" &&
  tasks.some(({ state, isDropped }) => !isDropped && ["unverified", "offline"].includes(state));

export const hasLateWork = ({ tasks }: Progress): boolean =>
  tasks.some(({ state, isDropped }) => state === "offline" && !isDropped);

export const scoreWithLateWork = ({ tasks }: Progress): number =>
  scoreOfTasks(tasks.map((task) => ({ ...task, share: task.shareWithLateWork })));

export function byName(rows: readonly ExamRow[]): ExamRow[] {
  return rows.toSorted((a, b) => compareNames(a.student.name, b.student.name));
}
