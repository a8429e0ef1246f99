/**
 * Matches the people whom an LMS names with the seats of a class, which are its roster's entries.
 */
import type { Database } from "@/lib/db";
import { newInviteCode } from "../basics/codes";
import { addEntry } from "../history/entries";
import { recordScores } from "../history/record";
import { mergeSeats } from "../members/merge-seats";
import type { ClassSite, Member, Role } from "../model/access";
import { invalidateAccepted } from "../model/lms-scores";
import { isRealEmail, isRealName } from "./accounts";
import type { LmsPerson } from "./claims";

/**
 * Finds or makes the person's seat, and records that they are in the course.
 * @param userId their account, if they have opened the site from the LMS (a launch). The returned
 * seat then belongs to this account, or to none yet. A roster import passes no account.
 */
export async function enrollPerson(
  site: ClassSite,
  { id: courseId, classId }: { id: string; classId: string },
  person: LmsPerson,
  role: Role,
  userId?: string,
): Promise<Member> {
  const { db } = site;
  const seat = await seatFor(site, classId, person, role, userId);
  const key = { courseId, memberId: seat.id };
  await db.ltiEnrollment.upsert({
    where: { courseId_memberId: key },
    create: key,
    update: { courseId },
  });
  // The LMS's data only fills in missing details, because an instructor may have corrected the
  // others.
  const takesEmail = !isRealEmail(seat.email) && person.email !== "";
  const details = {
    name: isRealName(seat.name, person) ? seat.name : person.name,
    email: takesEmail ? person.email : seat.email,
    studentNumber: seat.studentNumber || person.studentNumber,
  };
  // A seat whose match was undone can be unconfirmed. The LMS then replaces what it says.
  if (seat.isUnconfirmed) {
    const data = { ...person, isUnconfirmed: false };
    return db.classMember.update({ where: { id: seat.id }, data });
  }
  return db.classMember.update({ where: { id: seat.id }, data: details });
}

/**
 * Finds the person's seat by their LMS id, their account, their address or their student ID, or
 * creates one.
 */
async function seatFor(
  site: ClassSite,
  classId: string,
  person: LmsPerson,
  role: Role,
  userId?: string,
): Promise<Member> {
  const { db } = site;
  const where = { classId_ltiUserId: { classId, ltiUserId: person.ltiUserId } };
  const lmsSeat = await db.classMember.findUnique({ where });
  if (lmsSeat && isAvailable(lmsSeat, userId))
    return mergeWithRosterEntry(site, lmsSeat, person, userId);
  if (!lmsSeat) return matchOrCreateSeat(db, classId, person, role, userId);

  // Another account has the seat with this LMS id. The person has said that it is not theirs, or has
  // signed in to one with their address. A launch is better proof than the match, so the id moves.
  await db.classMember.update({
    where: { id: lmsSeat.id },
    data: { ltiUserId: null, ltiScores: "{}", enrollments: { deleteMany: {} } },
  });
  await addEntry(db, { classId }, { kind: "lms-unmatch", memberId: lmsSeat.id });
  const { id } = await matchOrCreateSeat(db, classId, person, role, userId);

  // The LMS still has the other account's scores. Without their record, they would count as typed.
  const seat = await db.classMember.findUniqueOrThrow({ where: { id } });
  const ltiScores = invalidateAccepted(lmsSeat.ltiScores, seat.ltiScores);
  return db.classMember.update({ where: { id }, data: { ltiScores } });
}

/** Gives the person's LMS id, which no seat has, to a seat. */
async function matchOrCreateSeat(
  db: Database,
  classId: string,
  person: LmsPerson,
  role: Role,
  userId: string | undefined,
): Promise<Member> {
  const { ltiUserId, email, studentNumber } = person;
  const keys: Partial<Member>[] = [];
  if (userId) keys.push({ userId });
  if (email !== "") keys.push({ email, role });
  if (studentNumber !== "") keys.push({ studentNumber, role });
  const seat = await findUnmatched(db, classId, userId, keys);
  if (seat) return db.classMember.update({ where: { id: seat.id }, data: { ltiUserId } });
  return db.classMember.upsert({
    where: { classId_ltiUserId: { classId, ltiUserId } },
    create: { classId, ...person, role, inviteCode: newInviteCode() },
    update: { ltiUserId },
  });
}

/**
 * Whether the seat has no account, or belongs to this one. A roster import has no account to
 * compare with, so it can match any seat.
 */
const isAvailable = (seat: Member, userId: string | undefined): boolean =>
  !userId || seat.userId === null || seat.userId === userId;

/**
 * The first seat without an LMS identity that one of the keys finds. An unconfirmed seat has only
 * what its student typed, so it is never found. A launch merges it into the seat that it leads to.
 */
async function findUnmatched(
  db: Database,
  classId: string,
  userId: string | undefined,
  keys: readonly Partial<Member>[],
): Promise<Member | undefined> {
  for (const key of keys) {
    const seat = await db.classMember.findFirst({
      where: { classId, ltiUserId: null, removedAt: null, isUnconfirmed: false, ...key },
    });
    if (seat && isAvailable(seat, userId)) return seat;
  }
  return undefined;
}

/**
 * Merges a student's two seats. While the LMS hid their e-mail address and student ID, they could
 * not be matched with their entry in the roster, and got a second seat (`lmsSeat`). Once the LMS
 * sends those details, this finds the entry and merges the second seat into it.
 */
async function mergeWithRosterEntry(
  site: ClassSite,
  lmsSeat: Member,
  { email, studentNumber }: LmsPerson,
  userId: string | undefined,
): Promise<Member> {
  if (lmsSeat.role !== "student" || isRealEmail(lmsSeat.email)) return lmsSeat;
  const keys: Partial<Member>[] = [];
  if (email !== "") keys.push({ email, role: "student" });
  const learnsStudentNumber = lmsSeat.studentNumber === "" && studentNumber !== "";
  if (learnsStudentNumber) keys.push({ studentNumber, role: "student" });
  const entry = await findUnmatched(site.db, lmsSeat.classId, lmsSeat.userId ?? userId, keys);
  if (!entry) return lmsSeat;
  const { classId } = lmsSeat;
  const mergedInto = new Map([[lmsSeat.id, entry.id]]);
  return recordScores(site, { classId, memberIds: [lmsSeat.id], mergedInto }, async ({ db }) => {
    await mergeSeats(db, mergedInto, { classId, kind: "lms-merge" });
    return db.classMember.findUniqueOrThrow({ where: { id: entry.id } });
  });
}
