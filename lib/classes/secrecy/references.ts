/**
 * Decides who may open a lab's reference solution, or "reference" for short. Both the site's policy
 * and a class's assignments can withhold it. A seat is an entry of a class's roster.
 */
import { greatest } from "d3-array";
import * as z from "zod";
import type { Viewer } from "@/lib/auth/viewer";
import type { ReferencePolicy } from "@/lib/config/references";
import type { Text } from "@/lib/contract/text";
import type { Database } from "@/lib/db";
import { sql } from "@/lib/db/sql";
import * as messages from "@/lib/i18n/messages/withheld";
import { Problem } from "@/lib/i18n/problem";
import { isPastDue } from "../basics/time";
import { loadAssignmentRows } from "../model/assignment-rows";
import { notYetDue } from "../model/assignments";
import { appliesTo } from "../model/audience";
import { assignmentsOfLab } from "../model/catalog";
import { withPoolsExpanded } from "../model/exam";
import { breakItItem, labOf } from "../model/item";
import { inClassesOf, listOwnItems, loadStanding, type Seat, type Standing } from "./standing";
import { storeReferenceView } from "./reference-views";

/** The role in which somebody may open a reference, or the reason why they may not. */
export type ReferenceAccess = "staff" | "student" | ReferenceRefusal;
export type ReferenceRefusal = `reference-${"never" | "after-pass" | "sign-in" | "withheld"}`;

/** One viewer's access to each lab's reference. It holds for one request, and must not be kept. */
export type AccessByLab = (lab: string) => ReferenceAccess;

/** The items of the missions in which students work on a lab's reference. */
export type MissionsByLab = (lab: string) => readonly string[];

export function isGranted(access: ReferenceAccess): access is "staff" | "student" {
  return access === "staff" || access === "student";
}

/** A query filter for the assignments that withhold a reference, in classes that are not archived. */
const withholding = { withholdReference: true, class: { archivedAt: null } };

/** The labs of which any stage is in an assignment that matches all of these filters. */
async function listAssignedLabs(db: Database, filters: object[]): Promise<Set<string>> {
  const rows = await db.assignment.groupBy({ by: ["item"], where: { AND: filters } });
  return new Set(rows.flatMap(({ item }) => labOf(item) ?? []));
}

/** Loads the viewer's access to the references of all labs, in at most seven queries. */
export function loadReferenceAccess(
  db: Database,
  viewer: Viewer | null,
  policy: ReferencePolicy,
  missionsOf: MissionsByLab = () => [],
  now = new Date(),
): Promise<AccessByLab> {
  if (!viewer) return loadGuestAccess(db, policy, now);
  return loadUserAccess(db, viewer, policy, missionsOf, now);
}

async function loadGuestAccess(
  db: Database,
  policy: ReferencePolicy,
  now: Date,
): Promise<AccessByLab> {
  if (policy === "never") return () => "reference-never";
  if (policy === "after-pass") return () => "reference-after-pass";

  const withheld = await listAssignedLabs(db, [withholding, notYetDue(now)]);
  return (lab) => (withheld.has(lab) ? "reference-sign-in" : "student");
}

const passRow = z.object({ lab: z.string() });

async function loadUserAccess(
  db: Database,
  viewer: Viewer,
  policy: ReferencePolicy,
  missionsOf: MissionsByLab,
  now: Date,
): Promise<AccessByLab> {
  const standing = await loadStanding(db, viewer);
  const { asStudent, asStaff } = standing;
  const hasStaffAccount = viewer.role !== "student";
  // An instructor's account can also be a student in somebody else's class.
  if (hasStaffAccount && asStudent.length === 0) return () => "staff";

  const passes = await db.$sql.rows(
    passRow,
    sql`SELECT "lab" FROM "LabPass" WHERE "userId" = ${viewer.id}`,
  );
  const passed = new Set(passes.map(({ lab }) => lab));
  const byOwnClass = await listWithheldByOwnClass(db, asStudent, passed, now);
  const byOthers = await listWithheldByOthers(db, standing, byOwnClass, missionsOf, now);

  // The site's policy restricts only students' accounts.
  const ownPolicy = hasStaffAccount ? "always" : policy;
  const byPolicy = await loadAccessByPolicy(db, passed, asStaff, ownPolicy);
  return (lab) => {
    if (byOwnClass.includes(lab)) return "reference-withheld";
    const access = byPolicy(lab);
    return isGranted(access) && byOthers.includes(lab) ? "reference-withheld" : access;
  };
}

/** Work without a due date would never open, so its reference opens with the student's pass. */
async function listWithheldByOwnClass(
  db: Database,
  seats: readonly Seat[],
  passed: ReadonlySet<string>,
  now: Date,
): Promise<string[]> {
  const notDue = notYetDue(now, { in: seats.map(({ id }) => id) });
  const rows = await db.assignment.findMany({
    where: { ...withholding, ...inClassesOf(seats), ...notDue },
    select: { item: true, dueAt: true },
  });
  return rows.flatMap(({ item, dueAt }) => {
    const lab = labOf(item);
    return lab === undefined || (dueAt === null && passed.has(lab)) ? [] : lab;
  });
}

/** The other labs that any class withholds, except those that the user's own work has or needs. */
async function listWithheldByOthers(
  db: Database,
  standing: Standing,
  byOwnClass: readonly string[],
  missionsOf: MissionsByLab,
  now: Date,
): Promise<string[]> {
  if (standing.isTrusted) return [];
  const withheld = await listAssignedLabs(db, [withholding, notYetDue(now)]);
  for (const lab of byOwnClass) withheld.delete(lab);
  if (withheld.size === 0) return [];

  const ownItems = await listOwnItems(db, standing);
  const ownLabs = new Set([...ownItems].map(labOf));
  const isNeeded = (lab: string): boolean =>
    [breakItItem(lab), ...missionsOf(lab)].some((item) => ownItems.has(item));
  return [...withheld].filter((lab) => !ownLabs.has(lab) && !isNeeded(lab));
}

/** A user's access to the references that none of their classes withholds. */
async function loadAccessByPolicy(
  db: Database,
  passed: ReadonlySet<string>,
  staffSeats: readonly Seat[],
  policy: ReferencePolicy,
): Promise<AccessByLab> {
  if (policy === "always") return () => "student";

  // The staff of a class that has assigned the lab may open it under any policy.
  const assignedAsStaff = await listAssignedLabs(db, [inClassesOf(staffSeats)]);
  if (policy === "never") return (lab) => (assignedAsStaff.has(lab) ? "staff" : "reference-never");

  return (lab) => {
    if (assignedAsStaff.has(lab)) return "staff";
    return passed.has(lab) ? "student" : "reference-after-pass";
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
  const { asStudent: seats } = await loadStanding(db, viewer);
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
  // After their own last date, it is somebody else who keeps it withheld.
  if (!last?.dueAt || isPastDue(Date.now(), last.dueAt.getTime())) return undefined;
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
  const { asStudent: seats } = await loadStanding(db, viewer);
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
  await storeReferenceView(db, { userId: viewer.id, lab }, now);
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
  const accessTo = await loadReferenceAccess(db, viewer, policy, () => neededBy, now);
  const access = accessTo(lab);
  if (access === "staff") return;
  if (access !== "student") throw await explainRefusal(db, viewer, lab, access);
  if (viewer) await recordReferenceView(db, viewer, lab, neededBy, now);
}
