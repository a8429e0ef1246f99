/**
 * Decides who may open a lab's reference solution, or "reference" for short. Both the site's policy
 * and a class's assignments can withhold it. A seat is an entry of a class's roster.
 */
import { greatest } from "d3-array";
import type { Viewer } from "@/lib/auth/viewer";
import type { ReferencePolicy } from "@/lib/config/references";
import type { Text } from "@/lib/contract/text";
import type { Database } from "@/lib/db";
import * as messages from "@/lib/i18n/messages/withheld";
import { Problem } from "@/lib/i18n/problem";
import { isStaff } from "../model/access";
import { loadAssignmentRows } from "../model/assignment-rows";
import { notYetDue } from "../model/assignments";
import { appliesTo } from "../model/audience";
import { assignmentsOfLab } from "../model/catalog";
import { withPoolsExpanded } from "../model/exam";
import { selectSeatsOf } from "../model/own-seats";

/** The role in which somebody may open a reference, or the reason why they may not. */
type Access = "staff" | "student" | ReferenceRefusal;
export type ReferenceRefusal = `reference-${"never" | "after-pass" | "sign-in" | "withheld"}`;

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

function loadSeats(db: Database, viewer: Viewer) {
  return db.classMember.findMany({
    where: { ...selectSeatsOf(viewer), removedAt: null, class: { archivedAt: null } },
    select: { id: true, classId: true, role: true, section: true },
  });
}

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
  const seats = await loadSeats(db, viewer);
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

/**
 * The time until which the viewer's classes withhold these references: the last due date of any
 * section, or the viewer's extension. It is undefined if one of the assignments has no due date.
 */
export async function findWithheldUntil(
  db: Database,
  viewer: Viewer | null,
  labs: readonly string[],
): Promise<Text | undefined> {
  return findLastDueDate(db, viewer, labs.map(selectWithholding));
}

/** Like {@link findWithheldUntil}, for the assignments that match any of these filters. */
export async function findLastDueDate(
  db: Database,
  viewer: Viewer | null,
  filters: object[],
): Promise<Text | undefined> {
  if (!viewer) return undefined;
  const seats = (await loadSeats(db, viewer)).filter((seat) => !isStaff(seat));
  const assignments = await db.assignment.findMany({
    where: { OR: filters, ...inClassesOf(seats) },
    select: {
      dueAt: true,
      class: { select: { timeZone: true } },
      extensions: { where: { memberId: { in: seats.map(({ id }) => id) } } },
    },
  });

  const ends = assignments.flatMap((each) =>
    [each, ...each.extensions].map(({ dueAt }) => ({ dueAt, timeZone: each.class.timeZone })),
  );
  const last = greatest(ends, ({ dueAt }) => dueAt?.getTime() ?? Infinity);
  if (!last?.dueAt) return undefined;
  const { dueAt, timeZone } = last;
  return { en: messages.en.time(dueAt, timeZone), zh: messages.zh.time(dueAt, timeZone) };
}

/** The error for a viewer who may not open a reference. It has the date, if there is one. */
export async function explainRefusal(
  db: Database,
  viewer: Viewer | null,
  lab: string,
  code: ReferenceRefusal,
): Promise<Problem> {
  const until = code === "reference-withheld" && (await findWithheldUntil(db, viewer, [lab]));
  if (!until) return new Problem(code);
  const text = { en: messages.en.solution(until.en), zh: messages.zh.solution(until.zh) };
  return new Problem(code, {}, text);
}

/** Whether the viewer has an open assignment of any of these items, or an exam that may draw one. */
async function isAssigned(
  db: Database,
  viewer: Viewer,
  items: readonly string[],
  now: Date,
): Promise<boolean> {
  if (items.length === 0) return false;
  const seats = (await loadSeats(db, viewer)).filter((seat) => !isStaff(seat));
  for (const seat of seats) {
    const rows = await loadAssignmentRows(db, seat.classId);
    const own = rows.filter((row) => appliesTo(row, seat) && (row.opensAt ?? now) <= now);
    const expanded = await withPoolsExpanded(db, seat.classId, own);
    if (expanded.some(({ item }) => items.includes(item))) return true;
  }
  return false;
}

/**
 * Records a student's first view of a reference, which the gradebook may flag.
 * @param neededBy the items that need this view. Nothing is recorded if one of them is assigned
 */
export async function recordReferenceView(
  db: Database,
  viewer: Viewer,
  lab: string,
  neededBy: readonly string[],
  now = new Date(),
): Promise<void> {
  if (await isAssigned(db, viewer, neededBy, now)) return;
  const key = { userId: viewer.id, lab };
  await db.referenceView.upsert({
    where: { userId_lab: key },
    create: { ...key, openedAt: now },
    update: key,
  });
}

/** Throws unless the viewer may open the lab's reference now. See {@link recordReferenceView}. */
export async function checkAndRecordReferenceView(
  db: Database,
  viewer: Viewer | null,
  lab: string,
  policy: ReferencePolicy,
  now = new Date(),
  neededBy: readonly string[] = [],
): Promise<void> {
  const access = await findReferenceAccess(db, viewer, lab, policy, now);
  if (access === "staff") return;
  if (access !== "student") throw await explainRefusal(db, viewer, lab, access);
  if (viewer) await recordReferenceView(db, viewer, lab, neededBy, now);
}
