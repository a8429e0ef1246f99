/** Computes a class's gradebook: a result for each student and assignment, and their totals. */
import { splitIntoBatches } from "../basics/batches";
import { takeTurns } from "../basics/take-turns";
import {
  type ClassRow,
  type ClassSite,
  listedStudents,
  type Member,
  requireStaff,
  type Scope,
} from "../model/access";
import { type Assignment, loadAssignments } from "../model/assignments";
import { categoriesOf, type FilledCategory } from "../model/categories";
import { hasPaper } from "../model/kinds";
import { computeCell } from "./cell";
import type { ExamWorkLookup } from "./exam-work";
import { withoutDeletedAttempt } from "./kept-work";
import type { Result } from "./result";
import { loadClassRecords, loadStudentWork, type StudentWork } from "./student-work";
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
  /** The time that the gradebook describes. For an archived class, it is the time of archiving. */
  readonly now: number;
}

export async function getGradebook(scope: Scope): Promise<Gradebook> {
  return loadGradebook(scope, await requireStaff(scope));
}

/** Loads the gradebook of all students, or of `only` one. The caller has checked access. */
export async function loadGradebook(
  site: ClassSite,
  classRow: ClassRow,
  only?: Member,
): Promise<Gradebook> {
  return loadGradebookWith(site, classRow, await loadAssignments(site, classRow.id), only);
}

/** The gradebook that the class would have with these assignments. */
export async function loadGradebookWith(
  site: ClassSite,
  classRow: ClassRow,
  assignments: readonly Assignment[],
  only?: Member,
): Promise<Gradebook> {
  const students = only ? [only] : await loadListedStudents(site, classRow.id);
  return loadGradebookAt(site, classRow, assignments, students, Date.now());
}

export function loadListedStudents({ db }: ClassSite, classId: string): Promise<Member[]> {
  return db.classMember.findMany({
    where: { classId, ...listedStudents },
    omit: { ltiScores: true },
    orderBy: { id: "asc" },
  });
}

/** Bounds the answers that are in memory at once. */
const mostPapers = 1_500;

/**
 * @param now decides which work is due, unless the class is archived
 * @param examWorkOf these students' work in the exams, if the caller has already loaded it
 */
export async function loadGradebookAt(
  site: ClassSite,
  classRow: ClassRow,
  assignments: readonly Assignment[],
  students: readonly Member[],
  now: number,
  examWorkOf?: ExamWorkLookup,
): Promise<Gradebook> {
  const categories = categoriesOf(classRow, assignments);
  const book = {
    class: classRow,
    assignments,
    categories,
    now: classRow.archivedAt?.getTime() ?? now,
  };
  if (students.length === 0) return { ...book, rows: [] };
  const records = await loadClassRecords(site, book, students);
  const rows: GradebookRow[] = [];
  const papers = assignments.filter(hasPaper).length;
  for (const batch of splitIntoBatches(students, Math.min(250, Math.ceil(mostPapers / papers)))) {
    for (const work of await loadStudentWork(site, book, records, batch, examWorkOf)) {
      rows.push(computeRow(book, work));
      await takeTurns();
    }
  }
  return { ...book, rows };
}

function computeRow(book: Omit<Gradebook, "rows">, work: StudentWork): GradebookRow {
  const { timeZone, archivedAt, hasFormerRules } = book.class;
  const clock = { now: book.now, timeZone, isTermOver: archivedAt !== null };
  const results = book.assignments.map((each) =>
    withoutDeletedAttempt(computeCell(each, work, clock, hasFormerRules), work.student),
  );
  const totals = weightedTotalsOf(book.categories, book.assignments, results);
  return { student: work.student, results, ...totals, lastSeen: findLastSeen(work, results) };
}

function findLastSeen(
  { student, savedAt, labs, runs }: StudentWork,
  results: GradebookRow["results"],
): number | null {
  const allRuns = [...(runs?.values() ?? [])].flat();
  const latest = Math.max(
    student.joinedAt?.getTime() ?? 0,
    savedAt ?? 0,
    ...Object.values(labs).map((lab) => lab.lastAt),
    ...results.map((result) => result?.doneAt ?? 0),
    ...allRuns.map((run) => run.receivedAt),
  );
  return latest === 0 ? null : latest;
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
