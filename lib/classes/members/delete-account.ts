/** Deletes an account. Its classes keep the student's roster entries with their results. */
import { confirmPassword } from "@/lib/auth/accounts";
import { audit } from "@/lib/auth/audit";
import type { Viewer } from "@/lib/auth/viewer";
import type { Queryable } from "@/lib/db";
import { timedExams } from "@/lib/db/exam-kinds";
import { runInSnapshot } from "@/lib/db/snapshot";
import { Problem } from "@/lib/i18n/problem";
import { newInviteCode } from "../basics/codes";
import { addEntry } from "../history/entries";
import { type ClassSite, isStaff, type Membership } from "../model/access";
import { entriesThatAre } from "../model/entry-status";
import { computeSittingClock, withSittingTerms } from "../model/exam-clock";
import { loadGradebook, workOf } from "../scoring/gradebook";
import { keepWork } from "./keep-work";

export type Actor = Parameters<typeof audit>[1];

/**
 * Throws while an exam that the user has started is open, for them or for any section. Otherwise,
 * a student could read the questions, delete the account, and take the exam again with a new one.
 */
export async function refuseDuringExam(tx: Queryable, userId: string): Promise<void> {
  const member = { userId, role: "student", class: { archivedAt: null } };
  const sittings = await tx.examSitting.findMany({
    where: { member, startedAt: { not: null }, assignment: timedExams },
    include: withSittingTerms,
  });
  const now = new Date();
  for (const sitting of sittings) {
    const { classId, item } = sitting.assignment;
    const openSections = await tx.assignment.count({
      where: { classId, item, dueAt: { gt: now } },
    });
    if (openSections > 0 || now.getTime() < computeSittingClock(sitting).closesAt)
      throw new Problem("deletion-during-exam");
  }
}

export async function deleteUserRow(tx: Queryable, actor: Actor, userId: string): Promise<void> {
  await tx.user.delete({ where: { id: userId } });
  await audit(tx, actor, "delete", { targetId: userId });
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
    await refuseDuringExam(db, userId);
    const where = { userId, ...entriesThatAre.listed };
    for (const entry of await db.classMember.findMany({ where, include: { class: true } })) {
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
): Promise<void> {
  await confirmPassword(site.db, viewer, input.password);
  await closeAccount(site, viewer, viewer.id);
}
