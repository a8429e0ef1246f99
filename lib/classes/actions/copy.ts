import * as z from "zod";
import { Problem } from "@/lib/i18n/problem";
import { addDays, daysUntil } from "../basics/time";
import { recordAbsences } from "../course/published";
import { classSchema, insertClass } from "../members/classes";
import { requireInstructor, type Scope } from "../model/access";
import { type Assignment, loadAssignments } from "../model/assignments";
import { storedGiven } from "../model/given";
import { examItem } from "../model/item";
import { examIdOf, isExam } from "../model/kinds";
import { copyExams } from "./exams";

export const copySchema = z.object({
  name: z.string(),
  /** The date that the earliest due date moves to. Every other date moves by as many days. */
  firstDue: z.string().max(40).default(""),
});

/** A copy is a new class. Instructors who came from an LMS have ordinary accounts, but may create classes too. */
export async function mayCopy({ db, viewer, classId }: Scope): Promise<boolean> {
  return viewer.role !== "student" || (await db.ltiCourse.count({ where: { classId } })) > 0;
}

/** A new class with the same settings and assignments, and without people or an LMS. */
export async function copyClass(
  scope: Scope,
  { name, firstDue }: z.infer<typeof copySchema>,
): Promise<{ id: string }> {
  const original = await requireInstructor(scope);
  if (!(await mayCopy(scope))) throw new Problem("forbidden");
  const { timeZone } = original;
  const assignments = await loadAssignments(scope, original.id);
  const earliest = assignments[0]?.dueAt ?? null;
  const days = earliest === null ? 0 : daysUntil(earliest, firstDue, timeZone);
  const shift = (at: number | null) => (at === null ? null : new Date(addDays(at, days, timeZone)));
  // An exam keeps its length, also if the clocks change while it runs.
  const dueOf = (assignment: Assignment) =>
    isExam(assignment) && assignment.opensAt && assignment.dueAt
      ? new Date(Number(shift(assignment.opensAt)) + assignment.dueAt - assignment.opensAt)
      : shift(assignment.dueAt);
  const now = Date.now();
  const { id } = await scope.db.$transaction(async (tx) => {
    const copy = await insertClass(tx, scope.viewer, classSchema.parse({ ...original, name }));
    const examIds = await copyExams(tx, original.id, copy.id);
    const itemOf = (each: Assignment) => {
      const examId = examIds.get(examIdOf(each) ?? "");
      return { examId, item: examId && each.kind === "exam" ? examItem(examId) : each.item };
    };
    await tx.class.update({ where: { id: copy.id }, data: { categories: original.categories } });
    await tx.assignment.createMany({
      data: assignments
        .filter(({ leftOut }) => !leftOut)
        .map((each, index) => ({
          classId: copy.id,
          ...itemOf(each),
          given: storedGiven(scope.catalog.items.get(each.item)),
          section: each.section,
          opensAt: shift(each.opensAt),
          dueAt: dueOf(each),
          points: each.points,
          latePenalty: each.latePenalty,
          timeLimit: isExam(each) ? each.timeLimit : null,
          partialCredit: each.partialCredit,
          withholdReference: each.withholdReference,
          category: each.category,
          ...(each.kind === "manual" && {
            columnName: each.title.en,
            rubric: JSON.stringify(each.manual.rubric),
            assistantsMayMark: each.manual.assistantsMayMark,
          }),
          createdAt: new Date(now + index),
        })),
    });
    // A single mission may have left the course.
    await tx.exam.deleteMany({ where: { classId: copy.id, assignments: { none: {} } } });
    return copy;
  });
  await recordAbsences(scope, id);
  return { id };
}
