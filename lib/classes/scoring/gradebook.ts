import { setImmediate as yieldToRequests } from "node:timers/promises";
import { rollup } from "d3-array";
import { batches } from "../basics/batches";
import { isPastDue } from "../basics/time";
import {
  type ClassRow,
  listedStudents,
  type Member,
  requireStaff,
  type Scope,
  type Site,
} from "../model/access";
import { type Assignment, loadAssignments } from "../model/assignments";
import { appliesTo } from "../model/audience";
import { categoriesOf, type FilledCategory } from "../model/categories";
import { examResult, loadExamWork, type WorkOf } from "./exam-work";
import { markedResult } from "./marked-result";
import { loadRuns, missionWork } from "./mission-runs";
import { dueAtOf, type Result, resultOf } from "./result";
import { type Sealed, unseal } from "./seal";
import { type Attempt, attemptsIn, type LabSummaries, summarize } from "./summary";
import { readTranscripts } from "./transcripts";
import { firstUndecided, loadUndecided } from "./undecided";
import { type WeightedTotals, weightedTotalsOf } from "./weighted-totals";

export interface GradebookRow extends WeightedTotals {
  readonly student: Member;
  /** In the order of the assignments; null where one is for another section. */
  readonly results: readonly (Result | null)[];
  /** When they last saved code, submitted, or finished a lesson. */
  readonly lastSeen: number | null;
}

export interface Gradebook {
  readonly class: ClassRow;
  readonly assignments: readonly Assignment[];
  /** Empty if the class is graded by points alone. */
  readonly categories: readonly FilledCategory[];
  readonly rows: readonly GradebookRow[];
  /** The moment that it describes. For an archived class, that is when it was archived. */
  readonly now: number;
}

export async function getGradebook(scope: Scope): Promise<Gradebook> {
  return loadGradebook(scope, await requireStaff(scope));
}

/** For one student, or for all of them. The caller has checked access. */
export async function loadGradebook(site: Site, of: ClassRow, only?: Member): Promise<Gradebook> {
  return gradebookWith(site, of, await loadAssignments(site, of.id), only);
}

/** The gradebook that the class would have with these assignments. */
export async function gradebookWith(
  site: Site,
  of: ClassRow,
  assignments: readonly Assignment[],
  only?: Member,
): Promise<Gradebook> {
  const students = only ? [only] : await loadListedStudents(site, of.id);
  return loadGradebookAt(site, of, assignments, students, Date.now());
}

export function loadListedStudents({ db }: Site, classId: string): Promise<Member[]> {
  return db.classMember.findMany({
    where: { classId, ...listedStudents },
    omit: { ltiScores: true },
    orderBy: { id: "asc" },
  });
}

/**
 * @param now decides which work is due, unless the class is archived
 * @param examWorkOf these students' work in the exams, if the caller has already loaded it
 */
export async function loadGradebookAt(
  site: Site,
  of: ClassRow,
  assignments: readonly Assignment[],
  students: readonly Member[],
  now: number,
  examWorkOf?: WorkOf,
): Promise<Gradebook> {
  const categories = categoriesOf(of, assignments);
  const book = { class: of, assignments, categories, now: of.archivedAt?.getTime() ?? now };
  if (students.length === 0) return { ...book, rows: [] };
  const only = students.length === 1 ? students[0] : undefined;
  const exceptions = await loadExceptions(site, of.id, only);
  // Read before the grades, so that a submission which is graded in between is in one of the two.
  const undecided = assignments.some(({ dueAt }) => isPastDue(book.now, dueAt))
    ? await loadUndecided(site, of.id, only)
    : undefined;
  const rows: GradebookRow[] = [];
  for (const batch of batches(students, 250)) {
    rows.push(...(await loadRows(site, book, exceptions, undecided, batch, examWorkOf)));
    await yieldToRequests();
  }
  return { ...book, rows };
}

/** Extensions, overrides and excuses that apply now, by member id and then by assignment id. */
async function loadExceptions({ db }: Site, classId: string, only?: Member) {
  const where = only ? { memberId: only.id } : { assignment: { classId } };
  const [extensions, adjustments] = await Promise.all([
    db.extension.findMany({ where }),
    db.adjustment.findMany({
      where: { ...where, undoneAt: null },
      select: { memberId: true, assignmentId: true, hundredths: true, marks: true, reason: true },
      orderBy: [{ createdAt: "desc" }, { id: "desc" }],
    }),
  ]);
  return {
    extensions: firstPerCell(extensions, ({ dueAt }) => dueAt.getTime()),
    entries: firstPerCell(adjustments, (entry) => entry),
    adjustments: firstPerCell(adjustments, ({ hundredths }): number | "excused" =>
      hundredths === null ? "excused" : hundredths / 100,
    ),
  };
}

function firstPerCell<Row extends { memberId: string; assignmentId: string }, Value>(
  rows: readonly Row[],
  valueOf: (row: Row) => Value,
): Map<string, Map<string, Value | undefined>> {
  return rollup(
    rows,
    ([first]) => first && valueOf(first),
    ({ memberId }) => memberId,
    ({ assignmentId }) => assignmentId,
  );
}

const userIdsOf = (students: readonly Member[]) => students.flatMap(({ userId }) => userId ?? []);

/** A class sees nothing that a student did after they left it, or after it was archived. */
const visibleUntil = (of: ClassRow, student: Member): number =>
  Math.min(of.archivedAt?.getTime() ?? Infinity, student.leftAt?.getTime() ?? Infinity);

/** The attempts that the class may see, by user id, oldest first. */
export async function loadAttempts(
  site: Site,
  of: ClassRow,
  students: readonly Member[],
  lab?: string,
): Promise<Map<string, Attempt[]>> {
  const until = new Map(students.map((student) => [student.userId, visibleUntil(of, student)]));
  const found = new Map<string, Attempt[]>();
  for (const batch of batches(userIdsOf(students), 250))
    for (const [userId, attempts] of await readTranscripts(site, batch, "attempts"))
      found.set(
        userId,
        attemptsIn(of.id, attempts, site.disregardedGrades).filter(
          (each) => each.at <= (until.get(userId) ?? 0) && (!lab || each.lab === lab),
        ),
      );
  return found;
}

async function loadSummaries(
  site: Site,
  of: ClassRow,
  students: readonly Member[],
): Promise<Map<string, LabSummaries>> {
  // A transcript's summary has all of a student's own work, and none of this class's re-grades.
  const hasRegrades = await site.db.regrade.findFirst({ where: { classId: of.id } });
  const current = students.filter((each) => !hasRegrades && visibleUntil(of, each) === Infinity);
  const others = students.filter((student) => !current.includes(student));
  const summaries = await readTranscripts(site, userIdsOf(current), "labs");
  for (const [userId, attempts] of await loadAttempts(site, of, others))
    summaries.set(userId, summarize(attempts));
  return summaries;
}

/** The results that archiving stored, by member id. */
async function loadArchived(
  { db, gradeKey }: Site,
  students: readonly Member[],
): Promise<Map<string, Sealed["archived"] | undefined>> {
  const rows = await db.archivedResults.findMany({
    where: { memberId: { in: students.map(({ id }) => id) } },
  });
  return new Map(
    rows.map(({ memberId, results }) => [
      memberId,
      unseal(gradeKey, memberId, "archived", results),
    ]),
  );
}

async function loadRows(
  site: Site,
  book: Omit<Gradebook, "rows">,
  exceptions: Awaited<ReturnType<typeof loadExceptions>>,
  undecided: Awaited<ReturnType<typeof loadUndecided>> | undefined,
  students: readonly Member[],
  examWorkOf: WorkOf | undefined,
): Promise<GradebookRow[]> {
  const { db } = site;
  const userId = { in: userIdsOf(students) };
  const lesson = { in: book.assignments.flatMap((each) => each.lesson ?? []) };
  const updatedAt = book.class.archivedAt ? { lte: book.class.archivedAt } : undefined;
  const hasExam = book.assignments.some(({ exam }) => exam);
  const hasRuns = hasExam || book.assignments.some(({ mission }) => mission);
  const [summaries, lessons, drafts, views, runs, archived] = await Promise.all([
    loadSummaries(site, book.class, students),
    lesson.in.length > 0 ? db.lessonProgress.findMany({ where: { userId, lesson } }) : [],
    db.draft.groupBy({ by: ["userId"], where: { userId, updatedAt }, _max: { updatedAt: true } }),
    db.referenceView.findMany({ where: { userId } }),
    hasRuns ? loadRuns(site, students) : undefined,
    book.class.archivedAt ? loadArchived(site, students) : undefined,
  ]);
  if (hasExam)
    examWorkOf ??= await loadExamWork(site, book.class.id, book.assignments, students, runs);
  const opened = new Map(
    views.map((each) => [`${each.userId} ${each.lab}`, each.openedAt.getTime()]),
  );
  const read = new Map(
    lessons.map((each) => [`${each.userId} ${each.lesson}`, each.readAt.getTime()]),
  );
  const saved = new Map(drafts.map((each) => [each.userId, each._max.updatedAt?.getTime()]));
  const clock = { now: book.now, timeZone: book.class.timeZone };
  return students.map((student) => {
    const until = visibleUntil(book.class, student);
    const ifVisible = (at: number | undefined) =>
      at !== undefined && at <= until ? at : undefined;
    const labs = summaries.get(student.userId ?? "") ?? {};
    const extensions = exceptions.extensions.get(student.id);
    const adjustments = exceptions.adjustments.get(student.id);
    const results = book.assignments.map((assignment) => {
      const stored = archived?.get(student.id)?.[assignment.id];
      if (stored) return stored;
      if (!appliesTo(assignment, student)) return null;
      if (assignment.manual)
        return markedResult(assignment, exceptions.entries.get(student.id)?.get(assignment.id));
      const lab = assignment.lab ? labs[assignment.lab] : undefined;
      const extension = extensions?.get(assignment.id);
      const adjustment = adjustments?.get(assignment.id);
      const openedReferenceAt =
        opened.size > 0 ? ifVisible(opened.get(`${student.userId} ${assignment.lab}`)) : undefined;
      const examWork = assignment.exam && examWorkOf?.(student.id, assignment, book.now);
      if (examWork)
        return examResult(assignment, examWork, { adjustment, openedReferenceAt }, clock);
      const work = {
        lab,
        undecided: undecided?.size
          ? firstUndecided(undecided.get(`${student.userId} ${assignment.lab}`), lab, until)
          : undefined,
        readAt: assignment.lesson
          ? ifVisible(read.get(`${student.userId} ${assignment.lesson}`))
          : undefined,
        openedReferenceAt,
        extension,
        adjustment,
        // Replaces `lab` and `undecided`, which would include practice on seeds that the student chose.
        ...(assignment.mission &&
          missionWork(
            runs?.get(student.id)?.get(assignment.id) ?? [],
            { ...assignment, dueAt: dueAtOf(assignment, extension) },
            book.now,
          )),
      };
      return resultOf(assignment, work, clock);
    });
    const lastSeen = Math.max(
      student.joinedAt?.getTime() ?? 0,
      ifVisible(saved.get(student.userId ?? "")) ?? 0,
      ...Object.values(labs).map((lab) => lab.lastAt),
      ...results.map((result) => result?.doneAt ?? 0),
      ...[...(runs?.get(student.id)?.values() ?? [])].flat().map((run) => run.receivedAt),
    );
    const totals = weightedTotalsOf(book.categories, book.assignments, results);
    return { student, results, ...totals, lastSeen: lastSeen || null };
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
