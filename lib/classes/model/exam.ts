/**
 * Parses a class's stored exams. An exam is a list of tasks. Each task has a pool of entries, which
 * are missions or questions, and each student gets one entry for each task. A problem set is an
 * exam of questions with other settings: it has tries and a due date, and no clock.
 */
import type { Queryable } from "@/lib/db";
import type { ExamKind } from "@/lib/db/exam-kinds";
import { Problem } from "@/lib/i18n/problem";
import type { SolutionPolicy, TaskKind } from "@/lib/contract/exam";
import { isSamePool } from "@/lib/contract/exam-pools";
import type { Generated, Solution } from "@/lib/contract/generated-question";
import { isSameKey } from "@/lib/contract/marking";
import { type AcceptedLine, readAcceptedLines } from "./accepted-lines";
import type { AssignmentRow } from "./assignment-rows";
import { missionItem } from "./item";
import { readPool, readSecretQuestions } from "./json-columns";
import { isExam } from "./kinds";
import { parseRepairs, type Repair } from "./repairs";
import { applyTickedKey, type TickedKey } from "./ticked-key";

export interface Task {
  readonly id: string;
  readonly kind: TaskKind;
  readonly points: number;
  /** The ids of the missions or questions that it can draw. */
  readonly pool: string[];
  readonly isDropped: boolean;
  /** The repairs that an instructor has made, by the id of the mission or question. */
  readonly repairs: ReadonlyMap<string, Repair>;
}

/**
 * An exam includes its pools and the secret from which the code to start it is derived. So this
 * object must never be sent to a student.
 */
export interface Exam {
  readonly id: string;
  readonly kind: ExamKind;
  /** Empty for an exam of a single mission, whose assignment has the mission's title. */
  readonly title: string;
  readonly roomSecret: string | null;
  /** The tries for each question of a problem set. Null for an exam with a clock. */
  readonly tries: number | null;
  readonly solutions: SolutionPolicy;
  /**
   * Whether the solutions have ever been visible to students. It is null for an exam from release
   * 1.1 or earlier, until the server fills it in at its next start.
   */
  readonly wereSolutionsOut: boolean | null;
  /**
   * The questions of the pools that the course has, at some point, marked as for exams only. The
   * list is kept so that the staff can be warned if the course later publishes one of them.
   */
  readonly secretQuestions: readonly string[];
  /**
   * If true, the staff must review all work that arrives late. If false, they review only late work
   * that would raise the score.
   */
  readonly holdsAllLateWork: boolean;
  readonly acceptedLines: readonly AcceptedLine[];
  readonly tasks: Task[];
}

/** A class's exams, or only the one with this id. The caller has checked access. */
export async function loadExams(db: Queryable, classId: string, id?: string): Promise<Exam[]> {
  const rows = await db.exam.findMany({
    where: { classId, id },
    include: { tasks: { orderBy: { position: "asc" } }, assignments: { select: { kind: true } } },
  });
  return rows.map((row) => ({
    id: row.id,
    // An exam lacks an assignment only inside the transaction that saves it.
    kind: (row.assignments[0]?.kind ?? "exam") as ExamKind,
    title: row.title,
    roomSecret: row.roomSecret,
    tries: row.tries,
    solutions: row.solutions as SolutionPolicy,
    wereSolutionsOut: row.wereSolutionsOut,
    secretQuestions: readSecretQuestions(row.secretQuestions),
    holdsAllLateWork: row.holdsAllLateWork,
    acceptedLines: readAcceptedLines(row.acceptedLines),
    tasks: parseTasks(row.tasks),
  }));
}

type TaskRow = Pick<Task, "id" | "points" | "isDropped"> &
  Record<"kind" | "pool" | "corrections", string>;

function parseTasks(rows: readonly TaskRow[]): Task[] {
  let pool: string[] = [];
  return rows.map(({ id, kind, points, isDropped, ...row }) => {
    // A task that repeats the pool of the previous one stores null.
    pool = readPool(row.pool) ?? pool;
    const repairs = parseRepairs(row.corrections);
    return { id, kind: kind as TaskKind, points, pool, isDropped, repairs };
  });
}

export async function requireExam(db: Queryable, classId: string, id: string): Promise<Exam> {
  const [exam] = await loadExams(db, classId, id);
  if (!exam) throw new Problem("not-found");
  return exam;
}

/** The titles of a class's exams, by id, without the cost of loading their tasks. */
export async function loadExamTitles(db: Queryable, classId: string): Promise<Map<string, string>> {
  const rows = await db.exam.findMany({ where: { classId }, select: { id: true, title: true } });
  return new Map(rows.map(({ id, title }) => [id, title]));
}

export const pointsOfTasks = (
  tasks: readonly { readonly points: number; readonly isDropped?: boolean }[],
): number => tasks.reduce((sum, task) => sum + (task.isDropped ? 0 : task.points), 0);

/**
 * Converts tasks to database rows. A task with the same pool as the previous one stores null
 * instead. This keeps the rows small, because they are read each time a student's work is saved.
 */
export const toTaskRows = (tasks: readonly Pick<Task, "kind" | "points" | "pool">[]) =>
  tasks.map(({ kind, points, pool }, position) => {
    const previous = tasks[position - 1];
    const isRepeated = previous?.kind === kind && isSamePool(previous.pool, pool);
    return { position, kind, points, pool: JSON.stringify(isRepeated ? null : pool) };
  });

/** The ids of all missions, or of all questions, that these tasks may draw. */
export function listEntries(
  tasks: readonly Pick<Task, "kind" | "pool">[],
  kind: TaskKind,
): string[] {
  return [...new Set(tasks.flatMap((task) => (task.kind === kind ? task.pool : [])))];
}

/** The tasks that may draw this mission or question. */
export const findTasksWith = (tasks: readonly Task[], kind: TaskKind, source: string): Task[] =>
  tasks.filter((task) => task.kind === kind && task.pool.includes(source));

/**
 * Returns the options that an instructor has ticked as the right answer to a question. All tasks
 * with that question store the same correction, so the first one is enough.
 */
export function findTickedKey(tasks: readonly Task[], source: string): TickedKey | undefined {
  return findRepair(tasks, source)?.tickedKey;
}

const findRepair = (tasks: readonly Task[], source: string): Repair | undefined =>
  tasks.find(({ repairs }) => repairs.has(source))?.repairs.get(source);

/** The solution that a new paper gets from a ticked key. Undefined if the course's key decides. */
export function correctNewPaper(
  tasks: readonly Task[],
  source: string,
  paper: Generated,
): Solution | undefined {
  const { tickedKey, replacedKey } = findRepair(tasks, source) ?? {};
  if (replacedKey && !isSameKey(applyTickedKey(replacedKey, paper), paper.solution))
    return undefined;
  return tickedKey && applyTickedKey(tickedKey, paper);
}

/** The catalog's items for all missions that these tasks may draw. */
export function missionItems(tasks: readonly Pick<Task, "kind" | "pool">[]): string[] {
  return listEntries(tasks, "mission").map(missionItem);
}

/** Replaces each assignment of an exam with one assignment for each mission in its pools. */
export async function withPoolsExpanded(
  db: Queryable,
  classId: string,
  assignments: readonly AssignmentRow[],
): Promise<readonly AssignmentRow[]> {
  if (!assignments.some(isExam)) return assignments;
  const exams = await loadExams(db, classId);
  return assignments.flatMap((row) => {
    const tasks = exams.find(({ id }) => id === row.examId)?.tasks;
    if (!tasks) return [row];
    const items = missionItems(tasks.filter(({ isDropped }) => !isDropped));
    return items.map((item) => ({ ...row, item }));
  });
}

/** A query filter for the sittings that students have started. */
export const startedByStudents = (examId: string) => ({
  startedAt: { not: null },
  member: { role: "student" },
  assignment: { examId },
});

/** Makes other changes to this exam, and the start of any sitting, wait for this transaction. */
export async function lockExam(tx: Queryable, examId: string): Promise<void> {
  const { count } = await tx.exam.updateMany({ where: { id: examId }, data: { id: examId } });
  if (count === 0) throw new Problem("not-found");
}
