/**
 * Matches the people whom an LMS names with a class's roster entries.
 */
import type { Database } from "@/lib/db";
import { newInviteCode } from "../basics/codes";
import { addEntry } from "../history/entries";
import { recordScores } from "../history/record";
import { mergeEntries } from "../members/merge-entries";
import type { ClassSite, Member, Role } from "../model/access";
import { entriesThatAre } from "../model/entry-status";
import { invalidateAccepted } from "../model/lms-scores";
import { isRealEmail, isRealName } from "./accounts";
import type { LmsPerson } from "./claims";

/**
 * Finds or makes the person's entry, and records that they are in the course.
 * @param userId their account, if they have opened the site from the LMS (a launch). The returned
 * entry then belongs to this account, or to none yet. A roster import passes no account.
 */
export async function enrollPerson(
  site: ClassSite,
  { id: courseId, classId }: { id: string; classId: string },
  person: LmsPerson,
  role: Role,
  userId?: string,
): Promise<Member> {
  const { db } = site;
  const entry = await findOrCreateEntry(site, classId, person, role, userId);
  const key = { courseId, memberId: entry.id };
  await db.ltiEnrollment.upsert({
    where: { courseId_memberId: key },
    create: key,
    update: { courseId },
  });
  // The LMS's data only fills in missing details, because an instructor may have corrected the
  // others.
  const takesEmail = !isRealEmail(entry.email) && person.email !== "";
  const details = {
    name: isRealName(entry.name, person) ? entry.name : person.name,
    email: takesEmail ? person.email : entry.email,
    studentNumber: entry.studentNumber || person.studentNumber,
  };
  // A roster entry whose match was undone can be unconfirmed. The LMS then replaces what it says.
  if (entry.isUnconfirmed) {
    const data = { ...person, isUnconfirmed: false };
    return db.classMember.update({ where: { id: entry.id }, data });
  }
  return db.classMember.update({ where: { id: entry.id }, data: details });
}

/**
 * Finds the person's entry by their LMS id, their account, their address or their student ID, or
 * creates one.
 */
async function findOrCreateEntry(
  site: ClassSite,
  classId: string,
  person: LmsPerson,
  role: Role,
  userId?: string,
): Promise<Member> {
  const { db } = site;
  const where = { classId_ltiUserId: { classId, ltiUserId: person.ltiUserId } };
  const lmsEntry = await db.classMember.findUnique({ where });
  if (lmsEntry && isAvailable(lmsEntry, userId))
    return mergeWithRosterEntry(site, lmsEntry, person, userId);
  if (!lmsEntry) return matchOrCreateEntry(db, classId, person, role, userId);

  // Another account has the entry with this LMS id. The person has said that it is not theirs, or has
  // signed in to one with their address. A launch is better proof than the match, so the id moves.
  await db.classMember.update({
    where: { id: lmsEntry.id },
    data: { ltiUserId: null, ltiScores: "{}", enrollments: { deleteMany: {} } },
  });
  await addEntry(db, { classId }, { kind: "lms-unmatch", memberId: lmsEntry.id });
  const { id } = await matchOrCreateEntry(db, classId, person, role, userId);

  // The LMS still has the other account's scores. Without their record, they would count as typed.
  const entry = await db.classMember.findUniqueOrThrow({ where: { id } });
  const ltiScores = invalidateAccepted(lmsEntry.ltiScores, entry.ltiScores);
  return db.classMember.update({ where: { id }, data: { ltiScores } });
}

/** Gives the person's LMS id, which no entry has, to a roster entry. */
async function matchOrCreateEntry(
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
  const entry = await findUnmatched(db, classId, userId, keys);
  if (entry) return db.classMember.update({ where: { id: entry.id }, data: { ltiUserId } });
  return db.classMember.upsert({
    where: { classId_ltiUserId: { classId, ltiUserId } },
    create: { classId, ...person, role, inviteCode: newInviteCode() },
    update: { ltiUserId },
  });
}

/**
 * Whether the entry has no account, or belongs to this one. A roster import has no account to
 * compare with, so it can match any entry.
 */
const isAvailable = (entry: Member, userId: string | undefined): boolean =>
  !userId || entry.userId === null || entry.userId === userId;

/**
 * The first entry without an LMS identity that one of the keys finds. An unconfirmed entry has only
 * what its student typed, so it is never found. A launch merges it into the entry that it leads to.
 */
async function findUnmatched(
  db: Database,
  classId: string,
  userId: string | undefined,
  keys: readonly Partial<Member>[],
): Promise<Member | undefined> {
  for (const key of keys) {
    const entry = await db.classMember.findFirst({
      where: { classId, ltiUserId: null, ...entriesThatAre.confirmed, ...key },
    });
    if (entry && isAvailable(entry, userId)) return entry;
  }
  return undefined;
}

/**
 * Merges a student's two entries. While the LMS hid their e-mail address and student ID, they could
 * not be matched with their entry in the roster, and got a second entry (`lmsEntry`). Once the LMS
 * sends those details, this finds the entry and merges the second entry into it.
 */
async function mergeWithRosterEntry(
  site: ClassSite,
  lmsEntry: Member,
  { email, studentNumber }: LmsPerson,
  userId: string | undefined,
): Promise<Member> {
  if (lmsEntry.role !== "student" || isRealEmail(lmsEntry.email)) return lmsEntry;
  const keys: Partial<Member>[] = [];
  if (email !== "") keys.push({ email, role: "student" });
  const learnsStudentNumber = lmsEntry.studentNumber === "" && studentNumber !== "";
  if (learnsStudentNumber) keys.push({ studentNumber, role: "student" });
  const entry = await findUnmatched(site.db, lmsEntry.classId, lmsEntry.userId ?? userId, keys);
  if (!entry) return lmsEntry;
  const { classId } = lmsEntry;
  const mergedInto = new Map([[lmsEntry.id, entry.id]]);
  return recordScores(site, { classId, memberIds: [lmsEntry.id], mergedInto }, async ({ db }) => {
    await mergeEntries(db, mergedInto, { classId, kind: "lms-merge" });
    return db.classMember.findUniqueOrThrow({ where: { id: entry.id } });
  });
}
