/** Copies a class for another term. */
import * as z from "zod";
import { Problem } from "@/lib/i18n/problem";
import { addDays, daysUntil } from "../basics/time";
import { recordAbsences } from "../course/published";
import { classSchema, insertClass } from "../members/classes";
import { requireInstructor, type Scope } from "../model/access";
import { loadAssignmentRows } from "../model/assignment-rows";
import { loadAssignments } from "../model/assignments";
import { findItem } from "../model/catalog";
import { loadExams } from "../model/exam";
import { serializeGiven } from "../model/given";
import { examItem, problemSetItem } from "../model/item";
import { copyTerms } from "../model/terms";
import { loadEarlierKeys } from "./earlier-keys";
import { copyExams } from "./exam-decisions";

export const copySchema = z.object({
  name: z.string(),
  /** The date that the earliest due date moves to. Every other date moves by as many days. */
  firstDue: z.string().max(40).default(""),
});

/**
 * Copying creates a class, which an account with the site role `student` normally may not do. But
 * instructors who sign in through an LMS (learning management system) have that role too. So they
 * may copy a class that is connected to an LMS.
 */
export async function mayCopy({ db, viewer, classId }: Scope): Promise<boolean> {
  if (viewer.role !== "student") return true;
  const lmsCourses = await db.ltiCourse.count({ where: { classId } });
  return lmsCourses > 0;
}

/** Creates a class with the same settings and assignments. Members and LMS links are not copied. */
export async function copyClass(
  scope: Scope,
  { name, firstDue }: z.infer<typeof copySchema>,
): Promise<{ id: string }> {
  const original = await requireInstructor(scope);
  if (!(await mayCopy(scope))) throw new Problem("forbidden");
  const { timeZone } = original;
  const assignments = await loadAssignments(scope, original.id);
  // The assignments are sorted by due date.
  const earliest = assignments[0]?.dueAt ?? null;
  const days = earliest === null ? 0 : daysUntil(earliest, firstDue, timeZone);
  const shift = (at: Date) => new Date(addDays(at.getTime(), days, timeZone));
  // An assignment is not copied if the course has left out its item.
  const offered = new Set(assignments.filter(({ leftOut }) => !leftOut).map(({ id }) => id));
  const allRows = await loadAssignmentRows(scope.db, original.id);
  const rows = allRows.filter(({ id }) => offered.has(id));
  const exams = await loadExams(scope.db, original.id);
  const allTasks = exams.flatMap(({ tasks }) => tasks);
  const keys = await loadEarlierKeys(scope, allTasks);
  const now = Date.now();
  const { id } = await scope.db.$transaction(async (tx) => {
    const copy = await insertClass(tx, scope.viewer, classSchema.parse({ ...original, name }));
    const examIds = await copyExams(tx, exams, copy.id, keys);
    await tx.class.update({ where: { id: copy.id }, data: { categories: original.categories } });
    const data = rows.map((row, index) => {
      const examId = row.examId === null ? undefined : examIds.get(row.examId);
      // An exam's item contains the exam's id, so the copy needs a new item.
      let { item } = row;
      if (row.kind === "exam") item = examItem(examId!);
      if (row.kind === "problem-set") item = problemSetItem(examId!);
      return {
        ...copyTerms(row, shift),
        classId: copy.id,
        examId,
        item,
        section: row.section,
        given: serializeGiven(findItem(scope.catalog, row.item)),
        createdAt: new Date(now + index),
      };
    });
    await tx.assignment.createMany({ data });
    // If an exam consists of one mission that the course no longer has, its assignment was not
    // copied above. This deletes the copies of such exams.
    await tx.exam.deleteMany({ where: { classId: copy.id, assignments: { none: {} } } });
    return copy;
  });
  await recordAbsences(scope, id);
  return { id };
}
