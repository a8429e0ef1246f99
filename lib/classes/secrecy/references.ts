/** Decides who may open a lab's reference solution. */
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

export async function findReferenceAccess(
  db: Database,
  viewer: Viewer | null,
  lab: string,
  policy: ReferencePolicy,
  now = new Date(),
): Promise<Access> {
  const withholding = {
    ...assignmentsOfLab(lab),
    withholdReference: true,
    class: { archivedAt: null },
  };

  if (!viewer) {
    if (policy === "never") return "reference-never";
    if (policy === "after-pass") return "reference-after-pass";
    // Otherwise a student would only have to sign out.
    if (await db.assignment.count({ where: { AND: [withholding, notYetDue(now)] } }))
      return "reference-sign-in";
    return "student";
  }

  const seats = await db.classMember.findMany({
    where: { ...selectSeatsOf(viewer), removedAt: null, class: { archivedAt: null } },
    select: { id: true, classId: true, role: true },
  });
  const asStudent = seats.filter((seat) => !isStaff(seat));
  const hasStaffAccount = viewer.role !== "student";
  // An instructor's account can also be a student in somebody else's class.
  if (hasStaffAccount && asStudent.length === 0) return "staff";
  const inClasses = (list: typeof seats) => ({
    classId: { in: list.map(({ classId }) => classId) },
  });
  const ownSeats = { in: asStudent.map(({ id }) => id) };
  if (
    await db.assignment.count({
      where: { AND: [withholding, inClasses(asStudent), notYetDue(now, ownSeats)] },
    })
  )
    return "reference-withheld";
  if (policy !== "always" && !hasStaffAccount) {
    // The staff of a class that has assigned the lab may open it under any policy.
    const assists = await db.assignment.count({
      where: { ...assignmentsOfLab(lab), ...inClasses(seats.filter(isStaff)) },
    });
    if (assists) return "staff";
    if (policy === "never") return "reference-never";
    if (!(await db.labPass.count({ where: { userId: viewer.id, lab } })))
      return "reference-after-pass";
  }
  return "student";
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
