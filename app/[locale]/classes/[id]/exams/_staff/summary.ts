/** The counts and averages on the staff's pages for an exam. */
import { group, mean, sort } from "d3-array";
import type { Entry } from "@/lib/classes/model/available-entries";
import { listEntries, type Task } from "@/lib/classes/model/exam";
import { isFinalResult } from "@/lib/classes/reports/answer-tally";
import type { ExamOverview, ExamRow } from "@/lib/classes/reports/exam-overview";
import { compareNames } from "@/lib/classes/reports/filter";
import { taskKinds, type TaskResult } from "@/lib/contract/exam";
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
  /** The number of times that it was drawn. */
  readonly drawn: number;
  /** The number of those results that are final. The other figures count only them, and ignore late penalties. */
  readonly graded: number;
  readonly fullMarks: number;
  /** The average, as a percentage of the points. */
  readonly percent: number | null;
}

/** The share that a task would have without a late penalty, which only a right answer can have. */
function shareOnTime({ share, tries, isSet }: TaskResult): number {
  return tries?.penalty && !isSet ? 1 : share;
}

/** Groups all students' results in one pass. Returns a function that summarizes one group. */
export function summarizeBy<Key>(
  rows: readonly Progress[],
  getKey: (task: TaskResult) => Key,
): (key: Key) => TaskSummary {
  const results = rows.flatMap(({ phase, tasks }) => tasks.map((task) => ({ phase, task })));
  const groups = group(results, ({ task }) => getKey(task));
  return (key) => {
    const drawn = groups.get(key) ?? [];
    const final = drawn.filter(({ phase, task }) => isFinalResult(phase, task));
    return {
      drawn: drawn.length,
      graded: final.length,
      fullMarks: final.filter(({ task }) => shareOnTime(task) === 1).length,
      percent: mean(final, ({ task }) => 100 * shareOnTime(task)) ?? null,
    };
  };
}

export type EntrySummary = Entry & TaskSummary;

/** Summarizes each question and mission of an exam. The lowest average comes first, and none last. */
export function summarizeEntries(exam: {
  readonly tasks: readonly Pick<Task, "kind" | "pool">[];
  readonly rows: readonly Progress[];
}): EntrySummary[] {
  const summarize = summarizeBy(exam.rows, ({ kind, source }) => `${kind} ${source}`);
  const entries = taskKinds.flatMap((kind) =>
    listEntries(exam.tasks, kind).map((source) => ({
      kind,
      source,
      ...summarize(`${kind} ${source}`),
    })),
  );
  return sort(entries, ({ percent }) => percent ?? Infinity);
}

/** The average score of the students who took the exam, once it counts for some of them. */
export function averageScore(rows: readonly ExamRow[]): number | undefined {
  const counted = rows.filter(({ result, startedAt }) => result.counts && startedAt !== undefined);
  const average = mean(counted, ({ result }) => result.score);
  return average === undefined ? undefined : Math.round(average * 10) / 10;
}

/** Whether a student is sitting the exam, has a make-up ahead, or may still need one. */
export function mayStillSit({ phase, makeUp, result, student }: ExamRow): boolean {
  if (student.leftAt !== null) return false;
  if (phase === "missed") return result.basis !== "excused" && result.basis !== "override";
  return phase !== "ended" || makeUp?.hasStarted === false;
}

/** A retake that has not started leaves the phase at that of the earlier sitting. */
const hasSittingAhead = ({ phase, makeUp }: Progress): boolean =>
  phase === "waiting" || makeUp?.hasStarted === false;

const isAtExam = ({ phase }: Progress): boolean => phase === "ready" || phase === "running";

interface ExamProgress extends Pick<ExamOverview, "isClosed">, Partial<Pick<ExamOverview, "kind">> {
  readonly rows: readonly Progress[];
}

/** The time between two updates of the page, in ms. Undefined once only an instructor can change the results. */
export function refreshInterval(exam: ExamProgress): number | undefined {
  if (exam.kind === "problem-set") return exam.isClosed ? undefined : 60_000;
  const isActive = (row: Progress) =>
    isAtExam(row) || row.tasks.some(({ state }) => state === "open" || state === "verifying");
  if (exam.rows.some(isActive)) return 10_000;
  return !exam.isClosed || exam.rows.some(hasSittingAhead) ? 30_000 : undefined;
}

/** Whether a task that counts waits for an instructor's decision. An override or an excuse is one. */
export const needsDecision = ({ tasks, result }: ExamRow): boolean =>
  result.basis !== "override" &&
  result.basis !== "excused" &&
  tasks.some(({ state, isDropped }) => !isDropped && ["unverified", "offline"].includes(state));

export const hasLateWork = ({ tasks }: Progress): boolean =>
  tasks.some(({ state, isDropped }) => state === "offline" && !isDropped);

export const scoreWithLateWork = ({ tasks }: Progress): number =>
  scoreOfTasks(tasks.map((task) => ({ ...task, share: task.shareWithLateWork })));

export function byName(rows: readonly ExamRow[]): ExamRow[] {
  return rows.toSorted((a, b) => compareNames(a.student.name, b.student.name));
}

/** Until the last sitting has ended, students in the room may see the staff's page. */
export function mayShowQuestions({ isClosed, rows }: ExamProgress): boolean {
  return isClosed && !rows.some(isAtExam) && !rows.some(hasSittingAhead);
}
