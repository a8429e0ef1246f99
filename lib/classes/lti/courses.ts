import type { Viewer } from "@/lib/auth/viewer";
import { type Database, isUniqueViolation } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { requireEditable, requireInstructor, type Scope, type Site } from "../access";
import { targetOf } from "../assignments/catalog";
import { type ClassInput, insertClass } from "../classes";
import { claimSeat } from "../members/join";
import type { Launch } from "./claims";
import { seatFor } from "./members";
import { issueTicket, readTicket, redeemTicket } from "./tickets";

export function findCourse(db: Database, { platformId, course: { contextId } }: Launch) {
  return db.ltiCourse.findUnique({
    where: { platformId_contextId: { platformId, contextId } },
    include: { class: true },
  });
}

/** Seats the person who launched in the course's class. Returns the page to show, without the language. */
export async function enterCourse(site: Site, viewer: Viewer, launch: Launch): Promise<string> {
  const { db } = site;
  const course = await findCourse(db, launch);
  if (!course) {
    if (launch.role !== "instructor") throw new Problem("lti-not-connected");
    return `/classes/connect?ticket=${await issueTicket(db, "connect", { launch, userId: viewer.id })}`;
  }
  const { classId } = course;
  if (course.class.archivedAt) return "/classes";
  await db.ltiCourse.update({ where: { classId }, data: launch.course });
  const role = launch.role ?? "student";
  const seat = await seatFor(db, classId, launch.person, role, viewer.id);
  await claimSeat(db, viewer, seat);
  // The LMS decides who teaches, also when that changes.
  await db.classMember.update({ where: { id: seat.id }, data: { role } });

  const item = site.catalog.items.get(launch.item ?? "");
  if (!item) return `/classes/${classId}`;
  const where = { classId, item: item.id };
  if ((await db.assignment.count({ where })) === 0)
    await db.assignment.upsert({
      where: { classId_item_section: { ...where, section: "" } },
      create: { ...where, points: item.points },
      update: { section: "" },
    });
  if (launch.lineItem)
    await db.assignment.updateMany({ where, data: { ltiLineItem: launch.lineItem } });
  return role === "student" ? targetOf(item.id).path : `/classes/${classId}`;
}

/** The launch that is waiting for this instructor to choose a class. */
export async function pendingLaunch(db: Database, viewer: Viewer, ticket: string): Promise<Launch> {
  const { launch, userId } = await readTicket(db, "connect", ticket);
  if (userId !== viewer.id) throw new Problem("lti-expired");
  return launch;
}

/** Connects an LMS course to a class that the viewer teaches, or to a new one. */
export async function connectCourse(
  site: Site,
  viewer: Viewer,
  input: { ticket: string } & ({ classId: string } | ClassInput),
): Promise<{ id: string }> {
  const launch = await pendingLaunch(site.db, viewer, input.ticket);
  if ("classId" in input) await requireEditable({ ...site, viewer, classId: input.classId });
  const id = await site.db
    .$transaction(async (tx) => {
      const classId =
        "classId" in input ? input.classId : (await insertClass(tx, viewer, input)).id;
      await tx.ltiCourse.create({
        data: { classId, platformId: launch.platformId, ...launch.course },
      });
      // What an earlier connection left behind means nothing to this course.
      await tx.classMember.updateMany({
        where: { classId },
        data: { ltiUserId: null, ltiScores: "{}" },
      });
      await tx.assignment.updateMany({ where: { classId }, data: { ltiLineItem: null } });
      return classId;
    })
    .catch((error: unknown) => {
      throw isUniqueViolation(error) ? new Problem("lti-connected") : error;
    });
  await redeemTicket(site.db, "connect", input.ticket);
  await enterCourse(site, viewer, launch);
  return { id };
}

export async function getConnection(scope: Scope) {
  const { id: classId } = await requireInstructor(scope);
  const course = await scope.db.ltiCourse.findUnique({
    where: { classId },
    include: { platform: true },
  });
  const unmatched = await scope.db.classMember.count({
    where: { classId, role: "student", ltiUserId: null },
  });
  return course && { ...course, unmatched };
}

export async function disconnectCourse(scope: Scope): Promise<void> {
  const { id: classId } = await requireInstructor(scope);
  await scope.db.ltiCourse.deleteMany({ where: { classId } });
}
