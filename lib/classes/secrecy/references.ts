/**
 * Decides who may open a lab's reference solution, or "reference" for short. Both the site's policy
 * and a class's assignments can withhold it. A seat is an entry of a class's roster.
 */
import type { Viewer } from "@/lib/auth/viewer";
import type { ReferencePolicy } from "@/lib/config/references";
import type { Database } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { isStaff } from "../model/access";
import { notYetDue } from "../model/assignments";
import { assignmentsOfLab } from "../model/catalog";
import { selectSeatsOf } from "../model/own-seats";

/** The role in which somebody may open a reference, or the reason why they may not. */
type Access = "staff" | "student" | `reference-${"never" | "after-pass" | "sign-in" | "withheld"}`;

/**
 * A query filter for the assignments that withhold a lab's reference, in classes that are
 * not archived.
 */
const selectWithholding = (lab: string) => ({
  ...assignmentsOfLab(lab),
  withholdReference: true,
  class: { archivedAt: null },
});

/** A query filter for the assignments of these seats' classes. */
const inClassesOf = (seats: readonly { classId: string }[]) => ({
  classId: { in: seats.map(({ classId }) => classId) },
});

export async function findReferenceAccess(
  db: Database,
  viewer: Viewer | null,
  lab: string,
  policy: ReferencePolicy,
  now = new Date(),
): Promise<Access> {
  if (!viewer) return findGuestAccess(db, lab, policy, now);
  return findUserAccess(db, viewer, lab, policy, now);
}

async function findGuestAccess(
  db: Database,
  lab: string,
  policy: ReferencePolicy,
  now: Date,
): Promise<Access> {
  if (policy === "never") return "reference-never";
  if (policy === "after-pass") return "reference-after-pass";
  // A guest is refused if any class withholds the reference. Otherwise a student would only have to
  // sign out to see it.
  const withholding = await db.assignment.count({
    where: { AND: [selectWithholding(lab), notYetDue(now)] },
  });
  return withholding > 0 ? "reference-sign-in" : "student";
}

async function findUserAccess(
  db: Database,
  viewer: Viewer,
  lab: string,
  policy: ReferencePolicy,
  now: Date,
): Promise<Access> {
  const seats = await db.classMember.findMany({
    where: { ...selectSeatsOf(viewer), removedAt: null, class: { archivedAt: null } },
    select: { id: true, classId: true, role: true },
  });
  const asStudent = seats.filter((seat) => !isStaff(seat));
  const hasStaffAccount = viewer.role !== "student";
  // An instructor's account can also be a student in somebody else's class.
  if (hasStaffAccount && asStudent.length === 0) return "staff";

  const ownSeats = { in: asStudent.map(({ id }) => id) };
  const withholding = await db.assignment.count({
    where: { AND: [selectWithholding(lab), inClassesOf(asStudent), notYetDue(now, ownSeats)] },
  });
  if (withholding > 0) return "reference-withheld";
  // The site's policy restricts only students' accounts.
  if (policy === "always" || hasStaffAccount) return "student";

  // The staff of a class that has assigned the lab may open it under any policy.
  const assignedAsStaff = await db.assignment.count({
    where: { ...assignmentsOfLab(lab), ...inClassesOf(seats.filter(isStaff)) },
  });
  if (assignedAsStaff > 0) return "staff";
  if (policy === "never") return "reference-never";
  const passes = await db.labPass.count({ where: { userId: viewer.id, lab } });
  return passes > 0 ? "student" : "reference-after-pass";
}

/** Throws unless the viewer may open the lab's reference now. Records a student's first view. */
export async function checkAndRecordReferenceView(
  db: Database,
  viewer: Viewer | null,
  lab: string,
  policy: ReferencePolicy,
  now = new Date(),
): Promise<void> {
  const access = await findReferenceAccess(db, viewer, lab, policy, now);
  if (access === "staff") return;
  if (access !== "student") throw new Problem(access);
  if (!viewer) return;
  const key = { userId: viewer.id, lab };
  await db.referenceView.upsert({
    where: { userId_lab: key },
    create: { ...key, openedAt: now },
    update: key,
  });
}
