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
import { labOf } from "../model/item";
import { selectSeatsOf } from "../model/own-seats";

/** The role in which somebody may open a reference, or the reason why they may not. */
export type ReferenceAccess = "staff" | "student" | ReferenceRefusal;
export type ReferenceRefusal = `reference-${"never" | "after-pass" | "sign-in" | "withheld"}`;

/** One viewer's access to each lab's reference. It holds for one request, and must not be kept. */
export type AccessByLab = (lab: string) => ReferenceAccess;

export function isGranted(access: ReferenceAccess): access is "staff" | "student" {
  return access === "staff" || access === "student";
}

/** A query filter for the assignments that withhold a reference, in classes that are not archived. */
const withholding = { withholdReference: true, class: { archivedAt: null } };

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

/** The labs of which any stage is in an assignment that matches all of these filters. */
async function listAssignedLabs(db: Database, filters: object[]): Promise<Set<string>> {
  const rows = await db.assignment.groupBy({ by: ["item"], where: { AND: filters } });
  return new Set(rows.flatMap(({ item }) => labOf(item) ?? []));
}

/** Loads the viewer's access to the references of all labs, in at most four queries. */
export function loadReferenceAccess(
  db: Database,
  viewer: Viewer | null,
  policy: ReferencePolicy,
  now = new Date(),
): Promise<AccessByLab> {
  return viewer ? loadUserAccess(db, viewer, policy, now) : loadGuestAccess(db, policy, now);
}

/** For a request about one lab. For several, call {@link loadReferenceAccess} once. */
export async function findReferenceAccess(
  db: Database,
  viewer: Viewer | null,
  lab: string,
  policy: ReferencePolicy,
  now = new Date(),
): Promise<ReferenceAccess> {
  const accessTo = await loadReferenceAccess(db, viewer, policy, now);
  return accessTo(lab);
}

async function loadGuestAccess(
  db: Database,
  policy: ReferencePolicy,
  now: Date,
): Promise<AccessByLab> {
  if (policy === "never") return () => "reference-never";
  if (policy === "after-pass") return () => "reference-after-pass";

  // A guest is refused if any class withholds the reference. Otherwise a student would only have to
  // sign out to see it.
  const withheld = await listAssignedLabs(db, [withholding, notYetDue(now)]);
  return (lab) => (withheld.has(lab) ? "reference-sign-in" : "student");
}

async function loadUserAccess(
  db: Database,
  viewer: Viewer,
  policy: ReferencePolicy,
  now: Date,
): Promise<AccessByLab> {
  const seats = await loadSeats(db, viewer);
  const asStudent = seats.filter((seat) => !isStaff(seat));
  const hasStaffAccount = viewer.role !== "student";
  // An instructor's account can also be a student in somebody else's class.
  if (hasStaffAccount && asStudent.length === 0) return () => "staff";

  const notDue = notYetDue(now, { in: asStudent.map(({ id }) => id) });
  const withheld = await listAssignedLabs(db, [withholding, inClassesOf(asStudent), notDue]);

  // The site's policy restricts only students' accounts.
  const ownPolicy = hasStaffAccount ? "always" : policy;
  const byPolicy = await loadAccessByPolicy(db, viewer, seats.filter(isStaff), ownPolicy);
  return (lab) => (withheld.has(lab) ? "reference-withheld" : byPolicy(lab));
}

/** A user's access to the references that none of their classes withholds. */
async function loadAccessByPolicy(
  db: Database,
  viewer: Viewer,
  staffSeats: readonly { classId: string }[],
  policy: ReferencePolicy,
): Promise<AccessByLab> {
  if (policy === "always") return () => "student";

  // The staff of a class that has assigned the lab may open it under any policy.
  const assignedAsStaff = await listAssignedLabs(db, [inClassesOf(staffSeats)]);
  if (policy === "never") return (lab) => (assignedAsStaff.has(lab) ? "staff" : "reference-never");

  const passes = await db.labPass.findMany({ where: { userId: viewer.id }, select: { lab: true } });
  return (lab) => {
    if (assignedAsStaff.has(lab)) return "staff";
    return passes.some((pass) => pass.lab === lab) ? "student" : "reference-after-pass";
  };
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
  const filters = labs.map((lab) => ({ ...assignmentsOfLab(lab), ...withholding }));
  return findLastDueDate(db, viewer, filters);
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
