/**
 * Deletes an account. Its classes keep the student's roster entries with their results, unless an
 * admin erases the person. Both are refused while an exam that the user has started is open.
 */
import { confirmPassword } from "@/lib/auth/accounts";
import { audit } from "@/lib/auth/audit";
import type { Viewer } from "@/lib/auth/viewer";
import { environment } from "@/lib/config";
import type { Queryable } from "@/lib/db";
import { timedExams } from "@/lib/db/exam-kinds";
import { runInSnapshot } from "@/lib/db/snapshot";
import { Problem } from "@/lib/i18n/problem";
import { newInviteCode } from "../basics/codes";
import { addEntry } from "../history/entries";
import { type ClassSite, isStaff, type Member, type Membership } from "../model/access";
import { computeSittingClock, withSittingTerms } from "../model/exam-clock";
import { loadGradebook, workOf } from "../scoring/gradebook";
import { keepWork } from "./keep-work";

type Actor = Parameters<typeof audit>[1];

/**
 * Whether an exam that the user has started is still open, for them or for any section. Otherwise,
 * a student could read the questions, delete the account, and take the exam again with a new one.
 */
async function hasOpenExam(tx: Queryable, userId: string): Promise<boolean> {
  const member = { userId, role: "student", class: { archivedAt: null } };
  const sittings = await tx.examSitting.findMany({
    where: { member, startedAt: { not: null }, assignment: timedExams },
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

async function deleteUserRow(tx: Queryable, actor: Actor, userId: string): Promise<void> {
  await tx.user.delete({ where: { id: userId } });
  await audit(tx, actor, "delete", { targetId: userId });
}

async function loadEntriesToLeave(tx: Queryable, userId: string): Promise<Membership[]> {
  if (await hasOpenExam(tx, userId)) throw new Problem("deletion-during-exam");
  return tx.classMember.findMany({ where: { userId, removedAt: null }, include: { class: true } });
}

/** Whether a score would still wait for the server if the class were archived now. */
async function isBeingGraded(site: ClassSite, entry: Membership): Promise<boolean> {
  const archivedAt = entry.class.archivedAt ?? new Date();
  const book = await loadGradebook(
    site,
    { ...entry.class, archivedAt, hasFormerRules: false },
    entry,
  );
  return workOf(book, book.rows[0]).some(({ result }) => result.hold === "verifying");
}

/** Takes the account off a student's entry. The new invitation lets them return with another one. */
async function detachAccount(site: ClassSite, entry: Membership): Promise<void> {
  if (await isBeingGraded(site, entry)) throw new Problem("deletion-during-grading");
  await keepWork(site, entry);
  const now = new Date();
  // An archived class's exports show who had left, and must not change.
  const leftAt = entry.leftAt ?? (entry.class.archivedAt ? null : now);
  await site.db.classMember.update({
    where: { id: entry.id },
    data: { userId: null, accountDeletedAt: now, leftAt, inviteCode: newInviteCode() },
  });
}

/** Deletes an account and its own data. Throws `deletion-during-exam` or `deletion-during-grading`. */
export function closeAccount(site: ClassSite, actor: Actor, userId: string): Promise<void> {
  return runInSnapshot(site.db, async (db) => {
    for (const entry of await loadEntriesToLeave(db, userId)) {
      // A staff member's entry has no results, and is deleted with the account.
      const memberId = isStaff(entry) ? undefined : entry.id;
      if (memberId) await detachAccount({ ...site, db }, entry);
      await addEntry(db, { classId: entry.classId }, { kind: "account-closed", memberId });
    }
    await deleteUserRow(db, actor, userId);
  });
}

/** Deletes the viewer's own account. */
export async function deleteAccount(
  site: ClassSite,
  viewer: Viewer,
  input: { password?: string | undefined },
  memberDeletion = environment().MEMBER_DELETION,
): Promise<void> {
  await confirmPassword(site.db, viewer, input.password);
  const where = { userId: viewer.id, removedAt: null };
  if (memberDeletion === "admin" && (await site.db.classMember.count({ where })) > 0)
    throw new Problem("deletion-by-admin");
  await closeAccount(site, viewer, viewer.id);
}

/** The entry that an erased member leaves in a class's history has no personal data. */
async function noteErasures(
  tx: Queryable,
  entries: readonly Pick<Member, "classId">[],
): Promise<void> {
  for (const { classId } of entries) await addEntry(tx, { classId }, { kind: "account-deleted" });
}

/** Deletes an account, and all that its classes have about it. Throws `deletion-during-exam`. */
export async function eraseAccount(tx: Queryable, actor: Actor, userId: string): Promise<void> {
  await noteErasures(tx, await loadEntriesToLeave(tx, userId));
  await deleteUserRow(tx, actor, userId);
}

/** Erases the roster entries with this address whose account is deleted. Throws `no-kept-results`. */
export async function eraseKeptResults(tx: Queryable, actor: Actor, email: string): Promise<void> {
  const where = { email, userId: null, accountDeletedAt: { not: null } };
  const entries = await tx.classMember.findMany({ where, select: { classId: true } });
  if (entries.length === 0) throw new Problem("no-kept-results");

  await noteErasures(tx, entries);
  await tx.classMember.deleteMany({ where });
  await audit(tx, actor, "erase-results");
}
