/**
 * When the staff ask for work to be graded again, the class's history gets an entry at once, but
 * scores change only when the grader has finished. Until then, the table `AwaitedGrade` links each
 * submission to that entry. When the grade arrives, this file records its effect: the difference
 * between the scores with and without it.
 */
import { group } from "d3-array";
import type { Queryable } from "@/lib/db";
import { newId } from "@/lib/db/sql";
import { splitIntoBatches } from "../basics/batches";
import type { ClassSite } from "../model/access";
import { loadAssignments } from "../model/assignments";
import { labIdOf } from "../model/kinds";
import { type ChangeKind, newestFirst } from "./entries";
import {
  compareScores,
  loadScores,
  type AffectedScores,
  selectStudents,
  storeDifferences,
} from "./scores";

/** A query filter for the awaited grades that have arrived, by default in all classes. */
export function selectArrivedGrades(reach?: AffectedScores) {
  const isForSomeStudents = reach?.memberIds !== undefined;
  const sender = isForSomeStudents
    ? { user: { memberships: { some: selectStudents(reach) } } }
    : {};
  return { change: { classId: reach?.classId }, submission: { status: "done", ...sender } };
}

/** Records the effect of the grades that have arrived. The caller has locked the class. */
export async function storeArrivedGrades(
  site: ClassSite,
  reach: AffectedScores,
  now: number,
): Promise<void> {
  const { db } = site;
  const { classId } = reach;
  const arrived = await db.awaitedGrade.findMany({
    where: selectArrivedGrades(reach),
    include: { submission: { select: { userId: true, lab: true } } },
    orderBy: { id: "asc" },
  });
  if (arrived.length === 0) return;
  const select = { id: true, userId: true };
  const students = await db.classMember.findMany({ where: selectStudents(reach), select });
  const assignments = await loadAssignments(site, classId);
  // Grades from several requests may have arrived. To measure each request separately, all new
  // grades are ignored at first. The loop adds them one request at a time, and compares the scores
  // before and after each step.
  const disregardedGrades = new Set(arrived.map(({ submissionId }) => submissionId));
  for (const [changeId, grades] of group(arrived, (each) => each.changeId)) {
    const senders = new Set(grades.map(({ submission }) => submission.userId));
    const memberIds = students
      .filter(({ userId }) => senders.has(userId ?? ""))
      .map(({ id }) => id);
    const lab = grades[0]?.submission.lab ?? "";
    const ofLab = assignments.filter((each) => labIdOf(each) === lab).map(({ item }) => item);
    // A mission can be a task of any exam, so its replay may affect all items.
    const isLab = site.catalog.labs.has(lab);
    const affected = { classId, memberIds, items: isLab ? ofLab : undefined };
    const before = await loadScores({ ...site, disregardedGrades }, affected, now);
    for (const { submissionId } of grades) disregardedGrades.delete(submissionId);
    const after = await loadScores({ ...site, disregardedGrades }, affected, now);
    const differences = compareScores(before, after);
    if (differences.length === 0) continue;
    const entryId = await ensureResultsEntry(db, classId, changeId);
    await storeDifferences(db, differences, () => entryId);
  }
  const ids = arrived.map(({ id }) => id);
  for (const batch of splitIntoBatches(ids, 250))
    await db.awaitedGrade.deleteMany({ where: { id: { in: batch } } });
}

/**
 * Returns the id of the entry that gets the changed scores. That is the request's own entry, unless
 * other entries have followed it. A new one then keeps the history in order.
 */
async function ensureResultsEntry(
  db: Queryable,
  classId: string,
  changeId: string,
): Promise<string> {
  const latest = await db.classChange.findFirst({ where: { classId }, orderBy: newestFirst });
  if (latest?.id === changeId) return changeId;
  const omit = { id: true, createdAt: true } as const;
  const request = await db.classChange.findUniqueOrThrow({ where: { id: changeId }, omit });
  const kind: ChangeKind = "regrade-results";
  const { id } = await db.classChange.create({ data: { ...request, id: newId(), kind } });
  await db.awaitedGrade.updateMany({ where: { changeId }, data: { changeId: id } });
  return id;
}
