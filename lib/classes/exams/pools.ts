import type { Correction, SolutionPolicy, TaskKind } from "@/lib/contract/exam";
import type { Queryable } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import type { AcceptedLine } from "./accepted-lines";
import { type ExamRules, rulesOf } from "./rules";

export interface Task {
  readonly id: string;
  readonly kind: TaskKind;
  readonly points: number;
  /** The ids of its missions or generators. */
  readonly pool: string[];
  readonly isDropped: boolean;
  /** By the id of the entry. */
  readonly corrections: ReadonlyMap<string, Correction>;
}

/** It has the pools and the room code's secret, so it is never sent to a student. */
export interface Exam extends ExamRules {
  readonly id: string;
  readonly title: string;
  readonly roomSecret: string | null;
  readonly solutions: SolutionPolicy;
  readonly holdsAllLateWork: boolean;
  readonly acceptedLines: readonly AcceptedLine[];
  readonly tasks: Task[];
}

/** A class's exams, or only the one with this id. The caller has checked access. */
export async function loadExams(db: Queryable, classId: string, id?: string): Promise<Exam[]> {
  const rows = await db.exam.findMany({
    where: { classId, id },
    include: { tasks: { orderBy: { position: "asc" } } },
  });
  return rows.map((row) => ({
    id: row.id,
    title: row.title,
    roomSecret: row.roomSecret,
    ...rulesOf(row),
    solutions: row.solutions as SolutionPolicy,
    holdsAllLateWork: row.holdsAllLateWork,
    acceptedLines: JSON.parse(row.acceptedLines) as AcceptedLine[],
    tasks: row.tasks.map((task) => ({
      id: task.id,
      kind: task.kind as TaskKind,
      points: task.points,
      pool: JSON.parse(task.pool) as string[],
      isDropped: task.isDropped,
      corrections: new Map(
        Object.entries(JSON.parse(task.corrections) as Record<string, Correction>),
      ),
    })),
  }));
}

export async function requireExam(db: Queryable, classId: string, id: string): Promise<Exam> {
  const [exam] = await loadExams(db, classId, id);
  if (!exam) throw new Problem("not-found");
  return exam;
}

/** The titles of the exams that these assignments name, by id. */
export async function loadExamTitles(
  db: Queryable,
  classId: string,
  assignments: readonly { readonly examId: string | null }[],
): Promise<Map<string, string>> {
  if (!assignments.some(({ examId }) => examId)) return new Map();
  const exams = await db.exam.findMany({ where: { classId }, select: { id: true, title: true } });
  return new Map(exams.map(({ id, title }) => [id, title]));
}

export const pointsOf = (
  tasks: readonly { readonly points: number; readonly isDropped?: boolean }[],
): number => tasks.reduce((sum, task) => sum + (task.isDropped ? 0 : task.points), 0);

/** The rows that store these tasks, in this order. */
export const taskRows = (tasks: readonly Pick<Task, "kind" | "points" | "pool">[]) =>
  tasks.map(({ kind, points, pool }, position) => ({
    position,
    kind,
    points,
    pool: JSON.stringify(pool),
  }));

/** The catalog's items for all missions that these tasks may draw. */
export function missionItems(tasks: readonly Pick<Task, "kind" | "pool">[]): string[] {
  const missions = tasks.flatMap(({ kind, pool }) => (kind === "mission" ? pool : []));
  return [...new Set(missions)].map((id) => `mission:${id}`);
}

/** Replaces each assignment of an exam with one assignment for each mission in its pools. */
export async function withPoolsExpanded<Row extends { readonly examId: string | null }>(
  db: Queryable,
  classId: string,
  assignments: readonly Row[],
): Promise<readonly Row[]> {
  if (!assignments.some(({ examId }) => examId)) return assignments;
  const exams = await loadExams(db, classId);
  return assignments.flatMap((row) => {
    const tasks = exams.find(({ id }) => id === row.examId)?.tasks;
    if (!tasks) return [row];
    const items = missionItems(tasks.filter(({ isDropped }) => !isDropped));
    return items.map((item) => ({ ...row, item }));
  });
}
