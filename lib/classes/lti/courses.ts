/**
 * Connects an LMS's course to a class, and adds each person who launches from that course to the
 * class. A launch is a visit through a signed link in the LMS. The link can name an item, which is
 * a piece of work such as a lesson or a lab.
 */
import type { Viewer } from "@/lib/auth/viewer";
import { proposedLatePenalty } from "@/lib/contract/late-rule";
import { type Database, isUniqueViolation, type Queryable } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { addEntry } from "../history/entries";
import { recordScores } from "../history/record";
import { type ClassInput, insertClass } from "../members/classes";
import { claimEntry } from "../members/join";
import { type ClassSite, type Member, rankOf, requireEditable, type Role } from "../model/access";
import { type Assignment, linkTo, loadAssignments } from "../model/assignments";
import { appliesTo } from "../model/audience";
import { findItem, type Item, sharesStage } from "../model/catalog";
import { serializeGiven } from "../model/given";
import { parseItem, pathOfItem } from "../model/item";
import { kindsWithTerm } from "../model/terms-form";
import type { Launch } from "./claims";
import { recordLinkedColumn } from "./columns";
import { confirmRole, mayConnect } from "./roles";
import { enrollPerson } from "./roster-entries";
import { issueTicket, readTicket, redeemTicket } from "./tickets";

export function findCourse(db: Database, { platformId, course: { contextId } }: Launch) {
  return db.ltiCourse.findUnique({
    where: { platformId_contextId: { platformId, contextId } },
    include: { class: true },
  });
}

/**
 * Adds the person who launched to the course's class. Returns the page to show, without the
 * language.
 */
export async function enterCourse(
  site: ClassSite,
  viewer: Viewer,
  launch: Launch,
): Promise<string> {
  const { db } = site;
  const course = await findCourse(db, launch);
  if (!course) {
    if (!(await mayConnect(site, launch))) throw new Problem("lti-not-connected");
    return `/classes/connect?ticket=${await issueTicket(db, "connect", { launch, userId: viewer.id })}`;
  }
  if (course.class.archivedAt) return "/classes";
  await db.ltiCourse.update({ where: { id: course.id }, data: launch.course });
  await joinClass(site, viewer, launch, course);

  const classPath = `/classes/${course.classId}`;
  const linkedId = launch.item ?? "";
  const item = findItem(site.catalog, linkedId);
  const where = { classId: course.classId, item: linkedId };
  const isProblemSet =
    parseItem(linkedId).kind === "problem-set" && (await db.assignment.count({ where })) > 0;
  if (!isProblemSet && (!item || item.examOnly)) return classPath;
  if (item && (await db.unassignedItem.count({ where })) === 0)
    await ensureAssigned(site, course.classId, item);
  // An item's id can list stages of a lab. If the lab has lost one of them, `item.id` omits it, but
  // the assignment still has the id from the link. So the column is recorded under that id.
  if (launch.lineItem) await recordLinkedColumn(db, course.id, launch.lineItem, linkedId);
  if (launch.role !== "student") return classPath;
  const assignment = await findOwnAssignment(site, viewer, course.classId, linkedId);
  if (assignment) return linkTo(assignment);
  return item ? pathOfItem(item.id, course.classId) : classPath;
}

async function findOwnAssignment(
  site: ClassSite,
  viewer: Viewer,
  classId: string,
  item: string,
): Promise<Assignment | undefined> {
  const entry = await site.db.classMember.findFirst({ where: { classId, userId: viewer.id } });
  if (!entry) return undefined;
  const assignments = await loadAssignments(site, classId);
  return assignments.find((each) => each.item === item && appliesTo(each, entry));
}

/** Gives the person who launched a roster entry in the class, with their role in the LMS. */
async function joinClass(
  site: ClassSite,
  viewer: Viewer,
  launch: Launch,
  course: NonNullable<Awaited<ReturnType<typeof findCourse>>>,
): Promise<void> {
  const { db } = site;
  const { classId } = course;
  const imported = { classId, userId: null, ltiUserId: launch.person.ltiUserId };
  const current =
    (await db.classMember.findFirst({ where: { classId, userId: viewer.id } })) ??
    (await db.classMember.findFirst({ where: imported }));
  const role = await confirmRole(site, launch, current ?? { role: "student" });
  const entry = await enrollPerson(site, course, launch.person, role, viewer.id);
  await claimEntry(site, viewer, entry);
  // A class can be connected to several LMS courses. If the person is in another one too, their
  // higher role may come from there, so this course does not lower it.
  const lowersRole = rankOf({ role }) < rankOf(entry);
  const inOtherCourses = { memberId: entry.id, courseId: { not: course.id } };
  if (lowersRole && (await db.ltiEnrollment.count({ where: inOtherCourses })) > 0) return;
  await changeRole(site, entry, role);
}

/** Makes an assistant an instructor, if the LMS has let them add content to the course as one. */
export async function promoteEditor(
  site: ClassSite,
  classId: string,
  { person: { ltiUserId } }: Launch,
): Promise<void> {
  const where = { classId, ltiUserId, role: "assistant" };
  const entry = await site.db.classMember.findFirst({ where });
  if (entry) await changeRole(site, entry, "instructor");
}

/** The LMS decides who teaches, but it cannot leave a class without an instructor. */
async function changeRole(site: ClassSite, { id, classId }: Member, role: Role): Promise<void> {
  const hasRole = (await site.db.classMember.count({ where: { id, role } })) > 0;
  if (hasRole) return;
  await recordScores(site, { classId, memberIds: [id] }, async ({ db }) => {
    const others = { classId, role: "instructor", userId: { not: null }, id: { not: id } };
    const keepsInstructor =
      role !== "instructor" && (await db.classMember.count({ where: others })) === 0;
    const { count } = await db.classMember.updateMany({
      where: { id, ...(keepsInstructor && { role: { not: "instructor" } }) },
      data: { role },
    });
    if (count > 0) await addEntry(db, { classId }, { kind: "lms-role", memberId: id });
  });
}

/**
 * Assigns an item to the whole class, unless the class or one of its sections has it. An item that
 * shares a stage with an assignment is not assigned either, because that stage would count twice.
 */
export async function ensureAssigned(site: ClassSite, classId: string, item: Item): Promise<void> {
  async function isGraded(db: Queryable): Promise<boolean> {
    const rows = await db.assignment.findMany({ where: { classId }, select: { item: true } });
    const assigned = rows.map((row) => row.item);
    return assigned.includes(item.id) || sharesStage(site.catalog, item.id, assigned);
  }
  if (await isGraded(site.db)) return;
  await recordScores(site, { classId, items: [item.id] }, async ({ db }) => {
    // Another launch may have assigned it in the meantime.
    if (await isGraded(db)) return;
    const { kind } = parseItem(item.id);
    await db.assignment.create({
      data: {
        classId,
        kind,
        item: item.id,
        points: item.points,
        withholdReference: kindsWithTerm("withholdReference").includes(kind),
        latePenalty: kindsWithTerm("latePenalty").includes(kind) ? proposedLatePenalty : 0,
        given: serializeGiven(item),
      },
    });
    await addEntry(db, { classId }, { kind: "lms-assign", titles: [item.title] });
  });
}

/** The launch that is waiting for this instructor to choose a class. */
export async function pendingLaunch(db: Database, viewer: Viewer, ticket: string): Promise<Launch> {
  const { launch, userId } = await readTicket(db, "connect", ticket);
  if (userId !== viewer.id) throw new Problem("lti-expired");
  return launch;
}

/** Connects an LMS course to a class that the viewer teaches, or to a new one. */
export async function connectCourse(
  site: ClassSite,
  viewer: Viewer,
  input: { ticket: string } & ({ classId: string } | ClassInput),
): Promise<{ id: string }> {
  const launch = await pendingLaunch(site.db, viewer, input.ticket);
  const { platformId } = launch;
  if ("classId" in input) await requireEditable({ ...site, viewer, classId: input.classId });
  const id = await site.db
    .$transaction(async (tx) => {
      const classId =
        "classId" in input ? input.classId : (await insertClass(tx, viewer, input)).id;
      // A roster entry has one LMS user id, so all courses of a class must be on the same platform.
      const sibling = await tx.ltiCourse.findFirst({ where: { classId } });
      if (sibling && sibling.platformId !== platformId) throw new Problem("lti-other-platform");
      // The class's first course discards the ids that an earlier connection has left. The record
      // of sent scores stays: if this is the same course, it tells them from typed grades.
      if (!sibling)
        await tx.classMember.updateMany({ where: { classId }, data: { ltiUserId: null } });
      await tx.ltiCourse.create({ data: { classId, platformId, ...launch.course } });
      return classId;
    })
    .catch((error: unknown) => {
      throw isUniqueViolation(error) ? new Problem("lti-connected") : error;
    });
  await redeemTicket(site.db, "connect", input.ticket);
  await enterCourse(site, viewer, launch);
  return { id };
}
