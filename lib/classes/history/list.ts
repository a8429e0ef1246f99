/**
 * Reads a class's history (its log of changes), for the whole class or for one student. An
 * adjustment is a decision by the staff about one score: an override, an excuse from the work, or
 * marks entered by hand.
 */
import { group } from "d3-array";
import { ignoreFullDisk } from "@/lib/db/outage";
import { hiddenDrawIds } from "@/lib/progress/own-submissions";
import {
  isStaff,
  type Membership,
  requireStaff,
  requireStudent,
  type Scope,
} from "../model/access";
import { loadAssignments } from "../model/assignments";
import { readScoreTitle } from "../model/json-columns";
import { type ChangeKind, type Detail, nameAssignment, newestFirst, readDetail } from "./entries";
import type { ExamChangeKind } from "./exam-entries";
import { recordArrivedGrades } from "./record";
import type { ScoreDifference } from "./scores";

const name = { select: { name: true } };

function loadAdjustments({ db, classId }: Scope, where: { memberId: string } | { changeId: null }) {
  return db.adjustment.findMany({
    where: { ...where, member: { classId } },
    include: { member: name, author: name, undoneBy: name },
    orderBy: newestFirst,
  });
}

export type Adjustment = Awaited<ReturnType<typeof loadAdjustments>>[number];

export interface ClassChange extends Detail {
  readonly id: string;
  readonly kind: ChangeKind;
  readonly memberId: string | null;
  readonly examId: string | null;
  readonly member: string | undefined;
  readonly reason: string;
  readonly author: string | undefined;
  readonly createdAt: Date;
  /**
   * The adjustments that this change made. They are all loaded for one student's history. The
   * history of the whole class loads only those from before release 1.2, which have no stored
   * entry.
   */
  readonly adjustments: readonly Adjustment[];
}

type EntryFilter = NonNullable<Parameters<Scope["db"]["classChange"]["count"]>[0]>["where"];

async function loadEntries({ db, classId }: Scope, where: EntryFilter): Promise<ClassChange[]> {
  const rows = await db.classChange.findMany({
    where: { ...where, classId },
    include: { member: name, removed: name, author: name },
    orderBy: newestFirst,
  });
  return rows.map(({ kind, detail, member, removed, author, ...row }) => {
    const { titles = [], values = [] } = readDetail(detail);
    const names = { member: (member ?? removed)?.name, author: author?.name };
    return { ...row, ...names, kind: kind as ChangeKind, titles, values, adjustments: [] };
  });
}

function classifyAdjustment({ hundredths, marks }: Adjustment): ChangeKind {
  if (hundredths === null) return "excuse";
  return marks === null ? "override" : "mark";
}

/**
 * Attaches each adjustment to the history entry that made it. An adjustment from before release 1.2
 * has no entry, so one is built for it here. That entry cannot show the previous score, which was
 * not recorded.
 */
async function addAdjustments(
  scope: Scope,
  entries: readonly ClassChange[],
  adjustments: readonly Adjustment[],
): Promise<ClassChange[]> {
  const byEntry = group(adjustments, ({ changeId }) => changeId);
  const withoutEntry = byEntry.get(null) ?? [];
  const assignments = withoutEntry.length > 0 ? await loadAssignments(scope, scope.classId) : [];
  const earlier = withoutEntry.map((adjustment): ClassChange => ({
    id: adjustment.id,
    kind: classifyAdjustment(adjustment),
    memberId: adjustment.memberId,
    examId: null,
    member: adjustment.member.name,
    titles: assignments.filter(({ id }) => id === adjustment.assignmentId).map(nameAssignment),
    values: [],
    reason: adjustment.reason,
    author: adjustment.author?.name,
    createdAt: adjustment.createdAt,
    adjustments: [adjustment],
  }));
  const linked = entries.map((entry) => ({ ...entry, adjustments: byEntry.get(entry.id) ?? [] }));
  return [...linked, ...earlier].sort((a, b) => Number(b.createdAt) - Number(a.createdAt));
}

/** The exams whose solutions the viewer has been shown. */
async function listOpenedExams({ db, viewer }: Scope, memberId: string): Promise<Set<unknown>> {
  const hidden = await hiddenDrawIds(db, viewer.id);
  const draws = await db.draw.findMany({
    where: { memberId, sittingId: { not: null } },
    select: { id: true, assignment: { select: { examId: true } } },
  });
  // A draw is the question or mission that the student got for one task. It is hidden while they
  // may not see its score, so an exam counts as opened if none of their draws in it is hidden.
  const opened = new Set(draws.map(({ assignment }) => assignment.examId));
  const hiddenDraws = draws.filter(({ id }) => hidden.has(id));
  for (const { assignment } of hiddenDraws) opened.delete(assignment.examId);
  return opened;
}

/** Whether each decision about an exam can give a solution away. */
const revealsSolution: Partial<Record<ChangeKind, boolean>> = {
  "create-exam": true,
  "edit-exam": true,
  "create-problem-set": true,
  "edit-problem-set": true,
  "solutions-after-make-ups": true,
  "solutions-after-close": true,
  "solutions-withheld": true,
  "drop-task": true,
  "restore-task": true,
  "full-credit": true,
  "new-key": true,
  "undo-correction": true,
  "keep-question": true,
  "accept-line": true,
  "withdraw-line": true,
  "task-score": true,
  "extra-time": false,
  "make-up": false,
  "cancel-make-up": false,
  "late-work": false,
} satisfies Record<ExamChangeKind, boolean>;

/**
 * Filters a student's history, because the details of a decision about an exam, such as a corrected
 * answer, can give a solution away. Until the student has the exam's solutions, such an entry is
 * shown only if it changed their score, and then without its values and its reason. Their gradebook
 * shows the change of score anyway.
 */
async function hideSolutions(
  scope: Scope,
  memberId: string,
  entries: readonly ClassChange[],
): Promise<ClassChange[]> {
  const opened = await listOpenedExams(scope, memberId);
  const scores = await scope.db.scoreChange.groupBy({ by: ["changeId"], where: { memberId } });
  return entries.flatMap((entry) => {
    const isSecret = revealsSolution[entry.kind];
    if (!isSecret || opened.has(entry.examId)) return entry;
    const hasMovedScore = scores.some(({ changeId }) => changeId === entry.id);
    return hasMovedScore ? { ...entry, values: [], reason: "" } : [];
  });
}

/** One student's history, newest first. The caller has checked that `me` may look at that student. */
export async function loadStudentChanges(
  scope: Scope,
  me: Membership,
  memberId: string,
): Promise<ClassChange[]> {
  await recordArrivedGrades(scope, { classId: scope.classId, memberIds: [memberId] }).catch(
    ignoreFullDisk,
  );
  const ofStudent = { some: { memberId } };
  const all = await loadEntries(scope, {
    OR: [{ memberId }, { scores: ofStudent }, { adjustments: ofStudent }],
  });
  const visible = isStaff(me) ? all : await hideSolutions(scope, memberId, all);
  return addAdjustments(scope, visible, await loadAdjustments(scope, { memberId }));
}

/** Newest first. Students can read the entries that name them or changed one of their scores. */
export async function listChanges(
  scope: Scope,
  only?: { memberId: string } | { id: string } | { examId: string } | { kind: ChangeKind },
): Promise<ClassChange[]> {
  if (only && "memberId" in only) {
    const { me } = await requireStudent(scope, { id: only.memberId });
    return loadStudentChanges(scope, me, only.memberId);
  }

  await requireStaff(scope);
  // A query by kind comes from a notice on a page, which shows no scores. So it skips
  // `recordArrivedGrades`, which would lock the class to bring the recorded scores up to date.
  if (only && "kind" in only) return loadEntries(scope, only);
  await recordArrivedGrades(scope, { classId: scope.classId }).catch(ignoreFullDisk);
  const entries = await loadEntries(scope, only);
  if (only) return entries;
  return addAdjustments(scope, entries, await loadAdjustments(scope, { changeId: null }));
}

export interface RecordedScore extends ScoreDifference {
  readonly id: string;
  readonly changeId: string;
  readonly member: { readonly id: string; readonly name: string; readonly hasRecord: boolean };
}

/** The changes to one student's scores or, for the staff, those that some entries made. */
export async function listScoreChanges(
  scope: Scope,
  only: { memberId: string } | { changeIds: string[] },
): Promise<RecordedScore[]> {
  const isForStudent = "memberId" in only;
  if (isForStudent) await requireStudent(scope, { id: only.memberId });
  else await requireStaff(scope);
  const where = isForStudent ? { memberId: only.memberId } : { changeId: { in: only.changeIds } };
  const rows = await scope.db.scoreChange.findMany({
    where: { ...where, change: { classId: scope.classId } },
    include: { member: { select: { name: true, role: true, removedAt: true } } },
    orderBy: { id: "asc" },
  });
  return rows.map(({ member, ...row }) => ({
    ...row,
    member: {
      id: row.memberId,
      name: member.name,
      hasRecord: !isStaff(member) && !member.removedAt,
    },
    title: readScoreTitle(row.title),
  }));
}
