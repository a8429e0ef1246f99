/** Loads everything that students' results are computed from. */
import { index, min, rollup } from "d3-array";
import { isPastDue } from "../basics/time";
import { type ClassRow, type ClassSite, fewStudents, type Member } from "../model/access";
import type { Assignment, ExamAssignment } from "../model/assignments";
import { mayHaveRuns } from "../model/kinds";
import { type ExamWork, type ExamWorkLookup, loadExamWork } from "./exam-work";
import { addKeptLabs, loadKeptWork } from "./kept-work";
import type { AdjustmentEntry } from "./marked-result";
import { loadRuns, type Run } from "./mission-runs";
import { type Sealed, unseal } from "./seal";
import type { LabSummaries } from "./summary";
import { firstUndecided, loadUndecided, type Undecided } from "./undecided";
import { loadSummaries, userIdsOf, visibleUntil } from "./visible-attempts";

/** One student's work, as far as the class may see it. The maps are by assignment id. */
export interface StudentWork {
  readonly student: Member;
  readonly labs: LabSummaries;
  readonly runs: ReadonlyMap<string, readonly Run[]> | undefined;
  readonly extensions: ReadonlyMap<string, number> | undefined;
  readonly adjustments: ReadonlyMap<string, AdjustmentEntry> | undefined;
  /** The results that were stored when the class was archived. */
  readonly archived: Sealed["archived"] | undefined;
  /** When they last saved code. */
  readonly savedAt: number | undefined;
  findReadAt(lesson: string): number | undefined;
  findOpenedReferenceAt(lab: string): number | undefined;
  findUndecided(lab: string): Undecided | undefined;
  getExamWork(assignment: ExamAssignment): ExamWork;
}

/** The records that are few enough to load for the whole class at once. */
interface ClassRecords {
  /** These two are by member id, and then by assignment id. */
  readonly extensions: ReadonlyMap<string, ReadonlyMap<string, number>>;
  readonly adjustments: ReadonlyMap<string, ReadonlyMap<string, AdjustmentEntry>>;
  /** By `<user id> <lab>`. */
  readonly undecided: ReadonlyMap<string, readonly Undecided[]>;
}

/** The class, the assignments to score, and the time for which the results are computed. */
export interface GradebookBasis {
  readonly class: ClassRow;
  readonly assignments: readonly Assignment[];
  readonly now: number;
}

/**
 * Loads the extensions, the adjustments, and the submissions that have no grade yet (`undecided`).
 * Call this before reading the grades. In the other order, a submission that is graded between the
 * two reads would be in neither of them, and would count as missing.
 */
export async function loadClassRecords(
  site: ClassSite,
  subject: GradebookBasis,
  students: readonly Member[],
): Promise<ClassRecords> {
  const classId = subject.class.id;
  const few = students.length <= fewStudents ? students : undefined;
  const where = few ? { memberId: { in: few.map(({ id }) => id) } } : { assignment: { classId } };
  const [extensions, adjustments] = await Promise.all([
    site.db.extension.findMany({ where }),
    site.db.adjustment.findMany({
      where: { ...where, undoneAt: null },
      select: { memberId: true, assignmentId: true, hundredths: true, marks: true, reason: true },
      orderBy: [{ createdAt: "desc" }, { id: "desc" }],
    }),
  ]);
  const hasDueWork =
    subject.class.archivedAt !== null ||
    subject.assignments.some(({ dueAt }) => isPastDue(subject.now, dueAt));
  return {
    extensions: indexByCell(extensions, ({ dueAt }) => dueAt.getTime()),
    // The adjustments are sorted newest first, so each cell gets its latest.
    adjustments: indexByCell(adjustments, (entry) => entry),
    undecided: hasDueWork ? await loadUndecided(site, classId, few) : new Map(),
  };
}

/** Keeps the first row for each member and assignment. */
function indexByCell<Row extends { memberId: string; assignmentId: string }, Value>(
  rows: readonly Row[],
  valueOf: (row: Row) => Value,
): Map<string, Map<string, Value>> {
  return rollup(
    rows,
    ([first]) => valueOf(first!),
    ({ memberId }) => memberId,
    ({ assignmentId }) => assignmentId,
  );
}

/** @param loadedExamWork these students' work in the exams, if the caller already has it */
export async function loadStudentWork(
  site: ClassSite,
  { class: classRow, assignments, now }: GradebookBasis,
  records: ClassRecords,
  students: readonly Member[],
  loadedExamWork: ExamWorkLookup | undefined,
): Promise<StudentWork[]> {
  const { db } = site;
  const userId = { in: userIdsOf(students) };
  const lessonIds = assignments.flatMap((each) => (each.kind === "lesson" ? each.lesson : []));
  const lesson = { in: lessonIds };
  const updatedAt = classRow.archivedAt ? { lte: classRow.archivedAt } : undefined;

  const [summaries, lessons, drafts, views, runs, archived, keptWork] = await Promise.all([
    loadSummaries(site, classRow, students),
    lessonIds.length > 0 ? db.lessonProgress.findMany({ where: { userId, lesson } }) : [],
    db.draft.groupBy({ by: ["userId"], where: { userId, updatedAt }, _max: { updatedAt: true } }),
    db.referenceView.findMany({ where: { userId } }),
    assignments.some(mayHaveRuns) ? loadRuns(site, students) : undefined,
    classRow.archivedAt ? loadArchived(site, students) : undefined,
    loadKeptWork(site, students),
  ]);
  const examWorkOf =
    loadedExamWork ?? (await loadExamWork(site, classRow, assignments, students, runs));

  const viewsByUser = index(
    views,
    (view) => view.userId,
    (view) => view.lab,
  );
  const lessonsByUser = index(
    lessons,
    (row) => row.userId,
    (row) => row.lesson,
  );
  const draftsByUser = index(drafts, (draft) => draft.userId);

  return students.map((student): StudentWork => {
    // A roster entry that nobody has claimed has no account, so the lookups by user find nothing.
    const user = student.userId ?? "";
    const until = visibleUntil(classRow, student);
    const ifVisible = (at: Date | null | undefined) =>
      at && at.getTime() <= until ? at.getTime() : undefined;
    const kept = keptWork.get(student.id) ?? [];
    const labs = addKeptLabs(summaries.get(user) ?? {}, kept);
    return {
      student,
      labs,
      runs: runs?.get(student.id),
      extensions: records.extensions.get(student.id),
      adjustments: records.adjustments.get(student.id),
      archived: archived?.get(student.id),
      savedAt: ifVisible(draftsByUser.get(user)?._max.updatedAt) ?? kept.at(-1)?.savedAt,
      findReadAt: (id) =>
        min(kept, ({ readAt }) => readAt[id]) ??
        ifVisible(lessonsByUser.get(user)?.get(id)?.readAt),
      findOpenedReferenceAt: (lab) =>
        min(kept, ({ openedReferenceAt }) => openedReferenceAt[lab]) ??
        ifVisible(viewsByUser.get(user)?.get(lab)?.openedAt),
      findUndecided: (lab) =>
        firstUndecided(records.undecided.get(`${user} ${lab}`), labs[lab], until),
      getExamWork: (assignment) => examWorkOf(student.id, assignment, now),
    };
  });
}

/** The results that archiving stored, by member id. */
async function loadArchived(
  { db, gradeKey }: ClassSite,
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
