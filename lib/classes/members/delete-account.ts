/**
 * Deletes an account, together with its work in classes. Deletion is refused while an exam that the
 * user has started is open. The site can also be configured so that only an admin may delete the
 * account of a class's member.
 */
import { confirmPassword } from "@/lib/auth/accounts";
import { audit } from "@/lib/auth/audit";
import type { Viewer } from "@/lib/auth/viewer";
import { environment } from "@/lib/config";
import type { Database, Queryable } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { computeSittingClock, withSittingTerms } from "../model/exam-clock";

/**
 * The kind of the entry that a deleted member leaves in a class's history. It has no personal data.
 */
const accountDeleted = "account-deleted";

/**
 * Whether an exam that the user has started is still open, for them or for any section. Otherwise,
 * a student could read the questions, delete the account, and take the exam again with a new one.
 */
async function hasOpenExam(tx: Queryable, userId: string): Promise<boolean> {
  const member = { userId, role: "student", class: { archivedAt: null } };
  const sittings = await tx.examSitting.findMany({
    where: { member, startedAt: { not: null } },
    include: withSittingTerms,
  });
  const now = new Date();
  for (const sitting of sittings) {
    const { classId, item } = sitting.assignment;
    if (now.getTime() < computeSittingClock(sitting).closesAt) return true;
    const where = { classId, item, dueAt: { gt: now } };
    const openSections = await tx.assignment.count({ where });
    if (openSections > 0) return true;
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
  const seats = await tx.classMember.findMany({
    where: { userId, removedAt: null },
    select: { classId: true },
  });
  await tx.classChange.createMany({
    data: seats.map(({ classId }) => ({ classId, kind: accountDeleted })),
  });
  await tx.user.delete({ where: { id: userId } });
  await audit(tx, actor, "delete", { targetId: userId });
}

/** Deletes the viewer's own account. */
export async function deleteAccount(
  db: Database,
  viewer: Viewer,
  input: { password?: string | undefined },
  memberDeletion = environment().MEMBER_DELETION,
): Promise<void> {
  await confirmPassword(db, viewer, input.password);
  await db.$transaction(async (tx) => {
    const where = { userId: viewer.id, removedAt: null };
    if (memberDeletion === "admin" && (await tx.classMember.count({ where })) > 0)
      throw new Problem("deletion-by-admin");
    await eraseAccount(tx, viewer, viewer.id);
  });
}
