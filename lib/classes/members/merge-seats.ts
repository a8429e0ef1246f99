/** Merges two seats (entries in a class's roster) that turn out to belong to one person. */
import type { Queryable } from "@/lib/db";
import { invalidateAccepted } from "../model/lms-scores";
import { changeSections } from "./section-change";

/**
 * Moves a seat's comments, adjustments, extensions, assignments and missions to another seat, and
 * deletes it. Its identity in an LMS (learning management system) moves too, unless the other seat
 * has one.
 */
export async function mergeSeats(tx: Queryable, fromId: string, intoId: string): Promise<void> {
  const move = { where: { memberId: fromId }, data: { memberId: intoId } };
  await mergeSections(tx, fromId, intoId);
  await tx.lineComment.updateMany(move);
  await tx.adjustment.updateMany(move);
  await tx.classChange.updateMany(move);
  await tx.scoreChange.updateMany(move);
  await mergeExtensions(tx, fromId, intoId);
  // These rows cannot collide with those of `intoId`. Only a seat with an account has exam sittings
  // and drawn tasks, and only one of the two seats has an account.
  await tx.examSitting.updateMany(move);
  await tx.draw.updateMany(move);
  const into = await tx.classMember.findUniqueOrThrow({ where: { id: intoId } });
  const inheritsLms = into.ltiUserId === null;
  if (inheritsLms) await tx.ltiEnrollment.updateMany(move);
  const { ltiUserId, ltiScores, removedAt } = await tx.classMember.delete({
    where: { id: fromId },
  });
  if (inheritsLms)
    await tx.classMember.update({ where: { id: intoId }, data: { ltiUserId, ltiScores } });
  else if (removedAt) {
    // The LMS still shows the scores that were sent before the student was removed. Marking them as
    // unknown makes the next sync send each one again or clear it.
    const data = { ltiScores: invalidateAccepted(ltiScores, into.ltiScores) };
    await tx.classMember.update({ where: { id: intoId }, data });
  }
}

/** If both seats have an extension for an assignment, the longer one is kept. */
async function mergeExtensions(tx: Queryable, fromId: string, intoId: string): Promise<void> {
  const extensions = await tx.extension.findMany({ where: { memberId: fromId } });
  for (const { assignmentId, dueAt } of extensions) {
    const where = { assignmentId, memberId: intoId };
    await tx.extension.deleteMany({ where: { ...where, dueAt: { lt: dueAt } } });
    const remaining = await tx.extension.count({ where });
    if (remaining === 0) await tx.extension.create({ data: { ...where, dueAt } });
  }
}

/**
 * The merged seat gets the section of `intoId`, or that of `fromId` if `intoId` has none. If this
 * changes the section of `fromId`, its assignments are handled as in any change of section.
 */
async function mergeSections(tx: Queryable, fromId: string, intoId: string): Promise<void> {
  const from = await tx.classMember.findUniqueOrThrow({ where: { id: fromId } });
  const into = await tx.classMember.findUniqueOrThrow({ where: { id: intoId } });
  const section = into.section || from.section;
  await changeSections(tx, from.classId, [{ student: from, to: section }]);
  await tx.classMember.update({ where: { id: intoId }, data: { section } });
  await moveKeptAssignments(tx, fromId, intoId);
}

/** Gives the remaining seat the assignments that the student keeps from another section. */
async function moveKeptAssignments(tx: Queryable, fromId: string, intoId: string): Promise<void> {
  // If the remaining seat has an override or an excuse for an item, the student stays with that
  // assignment. So a kept assignment of the same item is not moved.
  const decided = await tx.assignment.findMany({
    where: { adjustments: { some: { memberId: intoId, undoneAt: null } } },
    select: { item: true },
  });
  const kept = await tx.keptAssignment.findMany({
    where: { memberId: fromId, assignment: { item: { notIn: decided.map(({ item }) => item) } } },
    select: { assignment: { select: { id: true, item: true } } },
  });
  // An exam that the student has started always stays theirs, or they could sit another section's.
  const started = await tx.examSitting.findMany({
    where: { memberId: fromId, startedAt: { not: null }, assignment: { section: { not: "" } } },
    select: { assignment: { select: { id: true, item: true } } },
    orderBy: { startedAt: "asc" },
  });
  for (const { assignment } of [...kept, ...started]) {
    await tx.keptAssignment.deleteMany({
      where: { memberId: intoId, assignment: { item: assignment.item } },
    });
    await tx.keptAssignment.create({ data: { memberId: intoId, assignmentId: assignment.id } });
  }
}
