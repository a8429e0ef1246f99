import type { Queryable } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { audit } from "./audit";

/** The kind of the entry that a deleted member leaves in a class's history. It has no personal data. */
export const accountDeleted = "account-deleted";

/** Whether an exam that the user has started is still open, for them or for any section that a new account could join. */
async function hasOpenExam(tx: Queryable, userId: string): Promise<boolean> {
  const member = { userId, role: "student", class: { archivedAt: null } };
  const sittings = await tx.examSitting.findMany({
    where: { member, startedAt: { not: null } },
    include: { assignment: { include: { extensions: { where: { member } } } } },
  });
  const now = new Date();
  for (const { closesAt, assignment } of sittings) {
    const { classId, item, dueAt, extensions } = assignment;
    const extraMs = Math.max(0, Number(extensions[0]?.dueAt ?? 0) - Number(dueAt));
    if (Number(closesAt ?? dueAt) + extraMs > now.getTime()) return true;
    if (await tx.assignment.count({ where: { classId, item, dueAt: { gt: now } } })) return true;
  }
  return false;
}

/** Deletes an account with all its data, and tells its classes. Throws `deletion-during-exam`. */
export async function eraseAccount(
  tx: Queryable,
  actor: Parameters<typeof audit>[1],
  userId: string,
): Promise<void> {
  if (await hasOpenExam(tx, userId)) throw new Problem("deletion-during-exam");
  const seats = await tx.classMember.findMany({ where: { userId }, select: { classId: true } });
  await tx.classChange.createMany({
    data: seats.map(({ classId }) => ({ classId, kind: accountDeleted })),
  });
  await tx.user.delete({ where: { id: userId } });
  await audit(tx, actor, "delete", { targetId: userId });
}
