/** Merges two seats that turn out to belong to one person. */
import type { Queryable } from "@/lib/db";
import { invalidateAccepted } from "../model/lms-scores";
import { changeSections } from "./section-change";

/** Moves a seat's comments, adjustments, extensions, assignments, missions and LMS identity to another seat, and deletes it. */
export async function mergeSeats(tx: Queryable, fromId: string, intoId: string): Promise<void> {
  const move = { where: { memberId: fromId }, data: { memberId: intoId } };
  await mergeSections(tx, fromId, intoId);
  await tx.lineComment.updateMany(move);
  await tx.adjustment.updateMany(move);
  await tx.classChange.updateMany(move);
  await tx.scoreChange.updateMany(move);
  await mergeExtensions(tx, fromId, intoId);
  // Only a seat with an account has these, and only one of the two has an account.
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
    // The LMS still has the scores from before the removal.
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

/** The merged seat has the section of `intoId`, if that has one. For the other seat, this is a move. */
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
  // If an instructor has set a score in the remaining seat, that decides the item.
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
