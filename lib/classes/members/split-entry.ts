/**
 * Undoes a match. The account gets an entry of its own, with all of its work and with the staff's
 * decisions from before the match. Later decisions were made about the roster entry, and stay there.
 */
import type { Queryable } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { newInviteCode } from "../basics/codes";
import type { Person } from "../basics/person";
import { newestFirst } from "../history/entries";
import { type ClassRow, isMatched } from "../model/access";
import { columnsFor } from "../model/entry-status";
import { invalidateAccepted } from "../model/lms-scores";
import {
  describeEntry,
  type LoadedEntry,
  loadEntries,
  type MatchRecord,
  readMatchRecord,
  type StoredExtension,
} from "./match-record";
import { decisionTables, listRows, listWorkSince, moveRows, workTables } from "./entry-rows";
import { restoreRounds } from "./rounds";
import { keepAssignments } from "./section-change";

interface Split extends MatchRecord {
  /** The roster entry as it is now. */
  readonly current: LoadedEntry;
  readonly newEntryId: string;
  readonly matchedAt: Date;
}

/** Call it inside `recordScores`. Throws `match-outdated` if the entry has no match to undo. */
export async function splitEntry(
  tx: Queryable,
  classRow: ClassRow,
  entryId: string,
  newEntryId: string,
): Promise<void> {
  const [current] = await loadEntries(tx, [entryId]);
  if (!current || !isMatched(current)) throw new Problem("match-outdated");
  const split = { ...(await takeRecord(tx, current)), current, newEntryId };
  const person = describePerson(split);
  const takesLms = await isLmsIdentityOfAccount(tx, split);

  await tx.classMember.update({ where: { id: entryId }, data: freeEntry(split, person, takesLms) });
  await createOwnEntry(tx, classRow, split, person);
  if (takesLms) await moveLmsIdentity(tx, split);
  else await restoreOwnLmsIdentity(tx, split);
  await returnRows(tx, split);
  await returnScoreHistory(tx, split);
  for (const id of [entryId, newEntryId]) await restoreRounds(tx, id, split.rounds ?? {});
  await restoreDates(tx, split);
  await markDeletedAccounts(tx, split);
}

/**
 * Deletes and returns the record of the entry's latest match. An entry that an LMS launch or a
 * release before 2.0 gave to an account has none, and counts as matched when its student joined.
 */
async function takeRecord(
  tx: Queryable,
  current: LoadedEntry,
): Promise<MatchRecord & { matchedAt: Date }> {
  const change = await tx.classChange.findFirst({
    where: { memberId: current.id, match: { isNot: null } },
    include: { match: true },
    orderBy: newestFirst,
  });
  if (!change?.match) {
    const entry = { ...describeEntry(current), formerAccount: undefined };
    return { entry, matchedAt: current.joinedAt ?? new Date(0) };
  }

  await tx.seatMatch.delete({ where: { changeId: change.id } });
  // The match has excused the work that the student was never shown.
  await tx.adjustment.deleteMany({ where: { changeId: change.id } });
  // These compare the account's scores with the entry's, so each would show them to the other.
  await tx.scoreChange.deleteMany({ where: { changeId: change.id, memberId: current.id } });
  return { ...readMatchRecord(change.match.record), matchedAt: change.createdAt };
}

function describePerson({ current, ownEntry }: Split): Person {
  if (ownEntry) {
    const { name, email, studentNumber, section } = ownEntry;
    return { name, email, studentNumber, section };
  }
  const { name, email } = current.user ?? { name: current.name, email: "" };
  return { name, email, studentNumber: "", section: current.section };
}

/** Whether the entry's user in the LMS came with the account's entry, or signs in to the account. */
async function isLmsIdentityOfAccount(
  tx: Queryable,
  { current: { ltiUserId, userId }, ownEntry }: Split,
): Promise<boolean> {
  if (ltiUserId === null) return false;
  if (ltiUserId === ownEntry?.ltiUserId) return true;
  const where = { userId: userId ?? "", providerAccountId: ltiUserId };
  return (await tx.account.count({ where: { ...where, provider: { startsWith: "lti:" } } })) > 0;
}

const toDate = (time: number | undefined): Date | null => (time ? new Date(time) : null);

function freeEntry({ current, entry }: Split, person: Person, takesLms: boolean) {
  // A detail that the match filled in is the account's, unless somebody has replaced it since.
  const restore = (field: keyof Person): string =>
    current[field] === person[field] && entry[field] === "" ? "" : current[field];
  return {
    userId: null,
    email: restore("email"),
    studentNumber: restore("studentNumber"),
    section: restore("section"),
    inviteCode: newInviteCode(),
    joinedAt: toDate(entry.formerAccount?.joinedAt),
    ...(takesLms && { ltiUserId: null, ltiScores: "{}" }),
  };
}

async function createOwnEntry(
  tx: Queryable,
  { id: classId, admission }: ClassRow,
  { current, ownEntry, newEntryId }: Split,
  person: Person,
): Promise<void> {
  const { userId, joinedAt, leftAt } = current;
  // Only the entry admitted this account to a class that is not open to everybody.
  const isWaiting = userId !== null && admission !== "anyone" && !ownEntry?.isListed;
  const status = isWaiting
    ? columnsFor("waiting")
    : { leftAt, isUnconfirmed: ownEntry?.isUnconfirmed ?? true };
  await tx.classMember.create({
    data: { ...person, ...status, id: newEntryId, classId, userId, joinedAt },
  });
}

async function moveLmsIdentity(tx: Queryable, { current, newEntryId }: Split): Promise<void> {
  const data = { ltiUserId: current.ltiUserId, ltiScores: invalidateAccepted(current.ltiScores) };
  await tx.classMember.update({ where: { id: newEntryId }, data });
  await moveRows(tx, "LtiEnrollment", "memberId", new Map([[current.id, newEntryId]]));
}

/** If both had an identity in the LMS, the match has kept only the entry's. */
async function restoreOwnLmsIdentity(tx: Queryable, split: Split): Promise<void> {
  const {
    current: { classId },
    ownEntry,
    newEntryId: id,
  } = split;
  const { ltiUserId, courseIds = [] } = ownEntry ?? {};
  if (!ltiUserId || (await tx.classMember.count({ where: { classId, ltiUserId } })) > 0) return;

  const courses = await tx.ltiCourse.findMany({ where: { classId, id: { in: [...courseIds] } } });
  if (courses.length === 0) return;
  const enrollments = { create: courses.map((course) => ({ courseId: course.id })) };
  await tx.classMember.update({ where: { id }, data: { ltiUserId, enrollments } });
}

async function returnRows(
  tx: Queryable,
  { current, ownEntry, matchedAt, newEntryId }: Split,
): Promise<void> {
  const own = new Set([
    ...(ownEntry?.rows ?? []),
    ...(await listWorkSince(tx, current.id, matchedAt)),
  ]);
  for (const table of [...workTables, ...decisionTables]) {
    const rows = (await listRows(tx, table, [current.id])).filter(({ id }) => own.has(id));
    await moveRows(tx, table, "id", new Map(rows.map(({ id }) => [id, newEntryId])));
  }
}

/** The scores that were recorded since the match are the account's, unless the staff entered them. */
async function returnScoreHistory(
  tx: Queryable,
  { current: { id: memberId }, matchedAt, newEntryId }: Split,
): Promise<void> {
  const change = { createdAt: { gte: matchedAt }, adjustments: { none: { memberId } } };
  await tx.scoreChange.updateMany({ where: { memberId, change }, data: { memberId: newEntryId } });
}

/** Gives each entry its extensions, and the assignments that it keeps from another section. */
async function restoreDates(tx: Queryable, split: Split): Promise<void> {
  const { current, entry, ownEntry, newEntryId } = split;
  const select = { id: true, item: true, section: true } as const;
  const assignments = await tx.assignment.findMany({ where: { classId: current.classId }, select });
  const begun = await tx.assignment.findMany({
    where: { draws: { some: { memberId: newEntryId } } },
    select,
  });
  const now = describeEntry(current);

  async function store(
    memberId: string,
    extensions: readonly StoredExtension[],
    kept: readonly string[],
  ): Promise<void> {
    const dueAts = new Map(extensions.map(({ assignmentId, dueAt }) => [assignmentId, dueAt]));
    const data = assignments
      .filter(({ id }) => dueAts.has(id))
      .map(({ id }) => ({ memberId, assignmentId: id, dueAt: new Date(dueAts.get(id)!) }));
    await tx.extension.deleteMany({ where: { memberId } });
    await tx.extension.createMany({ data });

    const keptRows = kept.flatMap((id) => assignments.find((each) => each.id === id) ?? []);
    await tx.keptAssignment.deleteMany({ where: { memberId } });
    await keepAssignments(
      tx,
      keptRows.map((assignment) => ({ memberId, assignment })),
    );
  }

  const entryExtensions = now.extensions.flatMap((extension) => {
    const isSame = ({ assignmentId }: StoredExtension) => assignmentId === extension.assignmentId;
    const wasGiven = ownEntry?.givenExtensions.find(isSame)?.dueAt === extension.dueAt;
    return wasGiven ? entry.extensions.filter(isSame) : extension;
  });
  const hasMovedSince = entry.section !== "" && entry.section !== now.section;
  await store(current.id, entryExtensions, hasMovedSince ? now.kept : entry.kept);

  // An exam or a mission that the account has begun stays its own, with the time that it had.
  const hadTime = now.extensions.filter((each) => begun.some(({ id }) => id === each.assignmentId));
  const ofSections = begun.filter(({ section }) => section !== "").map(({ id }) => id);
  await store(
    newEntryId,
    [...(ownEntry?.extensions ?? []), ...hadTime],
    [...(ownEntry ?? now).kept, ...ofSections],
  );
}

/** Either entry can now have the work of a deleted account. */
async function markDeletedAccounts(
  tx: Queryable,
  { current, entry, newEntryId }: Split,
): Promise<void> {
  async function findDeletion(memberId: string): Promise<Date | null> {
    const kept = await tx.keptWork.aggregate({ where: { memberId }, _max: { createdAt: true } });
    return kept._max.createdAt;
  }
  const ofEntry = await findDeletion(current.id);
  await tx.classMember.update({
    where: { id: current.id },
    data: { accountDeletedAt: ofEntry, leftAt: toDate(entry.formerAccount?.leftAt) ?? ofEntry },
  });
  await tx.classMember.update({
    where: { id: newEntryId },
    data: { accountDeletedAt: await findDeletion(newEntryId) },
  });
}
