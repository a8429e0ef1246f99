/** Moves a class's dates so that they keep their time of day in another time zone. */
import type { Queryable } from "@/lib/db";
import { timedExams } from "@/lib/db/exam-kinds";
import * as messages from "@/lib/i18n/messages/class-skips";
import { splitIntoBatches } from "../basics/batches";
import { moveToZone } from "../basics/time";
import { nameAssignment } from "../history/entries";
import type { Scope } from "../model/access";
import { type AssignmentRow, loadAssignmentRows } from "../model/assignment-rows";
import { loadAssignments } from "../model/assignments";
import { isExam } from "../model/kinds";
import type { WithSkipped } from "../model/skipped";
import { copyTerms } from "../model/terms";

type Shift = (at: Date) => Date;

/** An exam that a student has started stays where it is, or their work would fall outside it. */
export async function moveDates(scope: Scope, from: string, to: string): Promise<WithSkipped> {
  const { db, classId } = scope;
  const shift: Shift = (at) => new Date(moveToZone(at.getTime(), from, to));
  const started = await db.examSitting.groupBy({
    by: ["assignmentId"],
    where: {
      startedAt: { not: null },
      member: { classId, role: "student" },
      assignment: timedExams,
    },
  });
  const begunIds = new Set(started.map(({ assignmentId }) => assignmentId));

  const rows = await loadAssignmentRows(db, classId);
  await moveAssignments(
    db,
    classId,
    rows.filter(({ id }) => !begunIds.has(id)),
    shift,
  );
  await moveMakeUps(db, classId, shift);

  const begun = (await loadAssignments(scope, classId)).filter(({ id }) => begunIds.has(id));
  const skipped = begun.map(nameAssignment).map(({ en, zh }) => ({
    en: messages.en.begunExam(en),
    zh: messages.zh.begunExam(zh),
  }));
  return { skipped };
}

async function moveAssignments(
  tx: Queryable,
  classId: string,
  rows: readonly AssignmentRow[],
  shift: Shift,
): Promise<void> {
  const extensionShifts = new Map<string, Shift>();
  for (const row of rows) {
    const { opensAt, dueAt } = copyTerms(row, shift);
    if (opensAt === null && dueAt === null) continue;
    await tx.assignment.update({ where: { id: row.id }, data: { opensAt, dueAt } });
    // In an exam, an extension is extra time, which keeps its length.
    const keepLength: Shift = (at) => new Date(Number(at) + Number(dueAt) - Number(row.dueAt));
    extensionShifts.set(row.id, isExam(row) ? keepLength : shift);
  }

  const where = { assignment: { classId } };
  const extensions = (await tx.extension.findMany({ where })).map((each) => ({
    ...each,
    dueAt: extensionShifts.get(each.assignmentId)?.(each.dueAt) ?? each.dueAt,
  }));
  await tx.extension.deleteMany({ where });
  for (const data of splitIntoBatches(extensions, 250)) await tx.extension.createMany({ data });
}

async function moveMakeUps(tx: Queryable, classId: string, shift: Shift): Promise<void> {
  const planned = await tx.examSitting.findMany({
    where: { startedAt: null, member: { classId } },
  });
  for (const { id, opensAt, closesAt } of planned) {
    if (opensAt === null || closesAt === null) continue;
    const moved = shift(opensAt);
    const lengthMs = closesAt.getTime() - opensAt.getTime();
    const data = { opensAt: moved, closesAt: new Date(moved.getTime() + lengthMs) };
    await tx.examSitting.update({ where: { id }, data });
  }
}
