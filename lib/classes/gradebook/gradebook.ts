import { setImmediate as yieldToRequests } from "node:timers/promises";
import { type ClassRow, type Member, requireInstructor, type Scope, type Site } from "../access";
import { appliesTo, type Assignment, loadAssignments } from "../assignments/assignments";
import { batches } from "../batches";
import { type Result, resultOf } from "./result";
import { type Attempt, type LabSummaries, summarize } from "./summary";
import { readTranscripts } from "../attempts/transcripts";

export interface GradebookRow {
  readonly student: Member;
  /** In the order of the assignments; null where one is for another section. */
  readonly results: readonly (Result | null)[];
  readonly total: number;
  /** When they last saved code, submitted, or finished a lesson. */
  readonly lastSeen: number | null;
}

export interface Gradebook {
  readonly class: ClassRow;
  readonly assignments: readonly Assignment[];
  readonly rows: readonly GradebookRow[];
  /** The moment that it describes. For an archived class, that is when it was archived. */
  readonly now: number;
}

export async function getGradebook(scope: Scope): Promise<Gradebook> {
  return loadGradebook(scope, await requireInstructor(scope));
}

/** For one student, or for all of them. The caller has checked access. */
export async function loadGradebook(site: Site, of: ClassRow, only?: Member): Promise<Gradebook> {
  const assignments = await loadAssignments(site, of.id);
  const book = { class: of, assignments, now: of.archivedAt?.getTime() ?? Date.now() };
  const students = only
    ? [only]
    : await site.db.classMember.findMany({
        where: { classId: of.id, role: "student" },
        omit: { ltiScores: true },
        orderBy: { id: "asc" },
      });
  const rows: GradebookRow[] = [];
  for (const batch of batches(students, 250)) {
    rows.push(...(await loadRows(site, book, batch)));
    await yieldToRequests();
  }
  return { ...book, rows };
}

const userIdsOf = (students: readonly Member[]) => students.flatMap(({ userId }) => userId ?? []);

/** Attempts by user id, oldest first. An archived class does not see later ones. */
export async function loadAttempts(
  site: Site,
  of: ClassRow,
  students: readonly Member[],
  lab?: string,
): Promise<Map<string, Attempt[]>> {
  const until = of.archivedAt?.getTime() ?? Infinity;
  const found = new Map<string, Attempt[]>();
  for (const batch of batches(userIdsOf(students), 250))
    for (const [userId, attempts] of await readTranscripts(site, batch, "attempts"))
      found.set(
        userId,
        attempts.filter((each) => each.at <= until && (!lab || each.lab === lab)),
      );
  return found;
}

async function loadSummaries(
  site: Site,
  of: ClassRow,
  students: readonly Member[],
): Promise<Map<string, LabSummaries>> {
  if (!of.archivedAt) return readTranscripts(site, userIdsOf(students), "labs");
  const attempts = await loadAttempts(site, of, students);
  return new Map([...attempts].map(([userId, list]) => [userId, summarize(list)]));
}

async function loadRows(
  site: Site,
  book: Omit<Gradebook, "rows">,
  students: readonly Member[],
): Promise<GradebookRow[]> {
  const { db } = site;
  const userId = { in: userIdsOf(students) };
  const lesson = { in: book.assignments.flatMap((each) => each.lesson ?? []) };
  const until = book.class.archivedAt ? { lte: book.class.archivedAt } : undefined;
  const [summaries, extensions, lessons, drafts] = await Promise.all([
    loadSummaries(site, book.class, students),
    db.extension.findMany({ where: { memberId: { in: students.map(({ id }) => id) } } }),
    db.lessonProgress.findMany({ where: { userId, lesson, readAt: until } }),
    db.draft.groupBy({
      by: ["userId"],
      where: { userId, updatedAt: until },
      _max: { updatedAt: true },
    }),
  ]);
  const extended = new Map(
    extensions.map((each) => [`${each.memberId} ${each.assignmentId}`, each.dueAt.getTime()]),
  );
  const read = new Map(
    lessons.map((each) => [`${each.userId} ${each.lesson}`, each.readAt.getTime()]),
  );
  const saved = new Map(drafts.map((each) => [each.userId, each._max.updatedAt?.getTime()]));
  return students.map((student) => {
    const labs = summaries.get(student.userId ?? "") ?? {};
    const results = book.assignments.map((assignment) => {
      if (!appliesTo(assignment, student)) return null;
      const work = {
        lab: assignment.lab ? labs[assignment.lab] : undefined,
        readAt: assignment.lesson ? read.get(`${student.userId} ${assignment.lesson}`) : undefined,
        extension: extended.get(`${student.id} ${assignment.id}`),
      };
      return resultOf(assignment, work, book.now);
    });
    const lastSeen = Math.max(
      student.joinedAt?.getTime() ?? 0,
      saved.get(student.userId ?? "") ?? 0,
      ...Object.values(labs).map((lab) => lab.lastAt),
      ...results.map((result) => result?.doneAt ?? 0),
    );
    const total = results.reduce((sum, result) => sum + (result?.score ?? 0), 0);
    return { student, results, total: Math.round(total * 100) / 100, lastSeen: lastSeen || null };
  });
}

/** One column: the students who have an assignment, with their results. */
export function columnOf({ assignments, rows }: Gradebook, assignmentId: string) {
  const index = assignments.findIndex(({ id }) => id === assignmentId);
  return rows.flatMap(({ student, results, lastSeen }) => {
    const result = results[index];
    return result ? { student, result, lastSeen } : [];
  });
}

/** One row: a student's assignments, with their results. */
export function workOf({ assignments }: Gradebook, row: GradebookRow | undefined) {
  return assignments.flatMap((assignment, index) => {
    const result = row?.results[index];
    return result ? { assignment, result } : [];
  });
}
