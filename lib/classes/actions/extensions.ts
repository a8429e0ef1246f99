/** Gives students later due dates for homework. */
import * as z from "zod";
import type { Queryable } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { splitIntoBatches } from "../basics/batches";
import { addDays, parseLocalTime } from "../basics/time";
import { listedStudents, requireEditable, requireStudent, type Scope } from "../model/access";
import { getAssignment, loadAssignments } from "../model/assignments";
import { appliesTo } from "../model/audience";
import { isExam } from "../model/kinds";

/** Gives one student a later due date; an empty `due` takes it back. */
export async function extend(
  scope: Scope,
  input: { assignmentId: string; memberId: string; due: string },
): Promise<void> {
  const { timeZone } = await requireEditable(scope);
  const assignment = await getAssignment(scope, input.assignmentId);
  const { student } = await requireStudent(scope, { id: input.memberId });
  const key = { assignmentId: assignment.id, memberId: student.id };
  if (input.due === "") {
    await scope.db.extension.deleteMany({ where: key });
    return;
  }
  const dueAt = parseLocalTime(input.due, timeZone);
  const isLater = assignment.dueAt !== null && dueAt.getTime() > assignment.dueAt;
  if (!isLater) throw new Problem("extension-early");
  await scope.db.extension.upsert({
    where: { assignmentId_memberId: key },
    create: { ...key, dueAt },
    update: { dueAt },
  });
}

const ids = z.array(z.string().max(200)).default([]);

export const extendManySchema = z.intersection(
  z.object({ assignmentIds: ids, memberIds: ids }),
  z.discriminatedUnion("mode", [
    z.object({ mode: z.literal("days"), days: z.coerce.number().int().min(1).max(365) }),
    z.object({ mode: z.literal("until"), due: z.string().max(40) }),
    z.object({ mode: z.literal("remove") }),
  ]),
);

/**
 * Extends each chosen assignment for each chosen student who has it. Days count from the
 * assignment's own due date, and a student who already has more time keeps it. Exams are skipped,
 * because an extension would reopen an exam for days. The ids of the skipped exams are returned.
 */
export async function extendMany(
  scope: Scope,
  input: z.infer<typeof extendManySchema>,
): Promise<{ skippedExams: string[] }> {
  const { id: classId, timeZone } = await requireEditable(scope);
  const { db } = scope;
  const chosen = requireChosen(await loadAssignments(scope, classId), input.assignmentIds);
  const assignments = chosen.filter((each) => !isExam(each));
  const skippedExams = chosen.filter(isExam).map(({ id }) => id);
  if (assignments.length === 0 && skippedExams.length > 0) throw new Problem("exam-not-extended");
  const listed = await db.classMember.findMany({
    where: { classId, ...listedStudents },
    select: { id: true, section: true },
  });
  const students = requireChosen(listed, input.memberIds);
  const changes = assignments.map((assignment) => ({
    assignmentId: assignment.id,
    memberIds: students.filter((each) => appliesTo(assignment, each)).map(({ id }) => id),
    until: resolveNewDueDate(input, assignment.dueAt, timeZone),
  }));
  if (changes.every(({ memberIds }) => memberIds.length === 0)) throw new Problem("nothing-chosen");
  await db.$transaction(async (tx) => {
    // Locks the class, so that a double click cannot insert the same extension twice.
    await tx.class.update({ where: { id: classId }, data: { timeZone } });
    for (const { assignmentId, memberIds, until } of changes) {
      for (const batch of splitIntoBatches(memberIds, 250))
        await storeExtensions(tx, assignmentId, batch, until);
    }
  });
  return { skippedExams };
}

/**
 * Returns the date that a request extends an assignment to, or null if it removes the extensions.
 */
function resolveNewDueDate(
  input: z.infer<typeof extendManySchema>,
  dueAt: number | null,
  timeZone: string,
): Date | null {
  if (input.mode === "remove") return null;
  if (dueAt === null) throw new Problem("extension-early");
  const until =
    input.mode === "days"
      ? new Date(addDays(dueAt, input.days, timeZone))
      : parseLocalTime(input.due, timeZone);
  if (until.getTime() <= dueAt) throw new Problem("extension-early");
  return until;
}

/** Gives these students time at least until the date. With null, it removes their extensions. */
async function storeExtensions(
  tx: Queryable,
  assignmentId: string,
  memberIds: string[],
  until: Date | null,
): Promise<void> {
  const where = { assignmentId, memberId: { in: memberIds } };
  if (until === null) {
    await tx.extension.deleteMany({ where });
    return;
  }
  await tx.extension.deleteMany({ where: { ...where, dueAt: { lt: until } } });
  const remaining = await tx.extension.findMany({ where });
  const hasEnoughTime = new Set(remaining.map(({ memberId }) => memberId));
  const needsTime = memberIds.filter((memberId) => !hasEnoughTime.has(memberId));
  await tx.extension.createMany({
    data: needsTime.map((memberId) => ({ assignmentId, memberId, dueAt: until })),
  });
}

/** Returns the chosen rows. Throws `not-found` if one of the ids is unknown. */
function requireChosen<Row extends { id: string }>(
  rows: readonly Row[],
  chosen: readonly string[],
): Row[] {
  const wanted = new Set(chosen);
  const found = rows.filter(({ id }) => wanted.has(id));
  if (found.length < wanted.size) throw new Problem("not-found");
  return found;
}
