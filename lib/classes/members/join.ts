import { checkName } from "@/lib/i18n/names";
import { countAttempt, forgetOneAttempt } from "@/lib/auth/rate-limit";
import type { Viewer } from "@/lib/auth/viewer";
import { type Database, isUniqueViolation, type Queryable } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { listedStudents, isStaff, type Member, rankOf, type Site } from "../model/access";
import { addEntry } from "../history/entries";
import { recordScores } from "../history/record";
import { invalidateAccepted } from "../model/lms-scores";
import { normalizeCode } from "../basics/codes";
import { changeSections } from "./section-change";
import { detachEarlierRecords } from "./wrong-claim";
import { cleanStudentNumber, nameKey } from "../basics/person";

const codeGuesses = { name: "class-code", attempts: 20, windowMs: 15 * 60_000 };
const seatGuesses = { ...codeGuesses, name: "class-seat" };

/** What a class code or a personal invitation leads to. */
export async function findInvitation(db: Database, viewer: Viewer, typed: string) {
  await countAttempt(db, codeGuesses, viewer.id);
  const code = normalizeCode(typed);
  const seat = await db.classMember.findUnique({
    where: { inviteCode: code },
    include: { class: true },
  });
  const found = seat?.class ?? (await db.class.findUnique({ where: { code } }));
  if (!found) throw new Problem("code-unknown");
  await forgetOneAttempt(db, codeGuesses, viewer.id);
  const own = await db.classMember.findFirst({ where: { classId: found.id, userId: viewer.id } });
  // Staff who try out a link must not use it up, unless it promotes them.
  const joined =
    own !== null && !own.leftAt && (!seat || (isStaff(own) && rankOf(seat) <= rankOf(own)));
  if (!joined && (found.archivedAt || (!seat && found.admission === "closed")))
    throw new Problem("class-closed");
  // A student who has left returns to their own row. A removed one must be admitted like a new one.
  const ownRow = own?.leftAt && !own.removedAt ? own : null;
  // Under another name, a returning student would not get all of their scores back.
  const name = own?.name ?? viewer.name;
  return { class: found, seat: seat ?? ownRow, joined, name };
}

export async function joinClass(
  site: Site,
  viewer: Viewer,
  input: { code: string; name?: string; studentNumber?: string },
): Promise<{ id: string }> {
  const { db } = site;
  const invitation = await findInvitation(db, viewer, input.code);
  const { id, admission } = invitation.class;
  if (invitation.joined) return { id };
  const name = checkName(input.name ?? invitation.name);
  const studentNumber = cleanStudentNumber(input.studentNumber ?? "");
  const seat = invitation.seat ?? (await findSeat(db, viewer, id, name, studentNumber));
  if (!seat && admission === "roster") throw new Problem("not-on-roster");
  const removed = await db.classMember.findFirst({
    where: { classId: id, userId: viewer.id, removedAt: { not: null } },
  });
  try {
    if (seat) await claimSeat(site, viewer, seat);
    else if (removed)
      await claimSeat(site, viewer, { ...removed, name, email: viewer.email, studentNumber });
    else
      await db.classMember.create({
        data: {
          classId: id,
          userId: viewer.id,
          name,
          email: viewer.email,
          studentNumber,
          joinedAt: new Date(),
        },
      });
  } catch (error) {
    // A double click: the other request has joined.
    if (!isUniqueViolation(error)) throw error;
  }
  return { id };
}

/** Students only: e-mail addresses are not verified, so one must never make an instructor. */
async function findSeat(
  db: Database,
  viewer: Viewer,
  classId: string,
  name: string,
  number: string,
) {
  await countAttempt(db, seatGuesses, viewer.id);
  const seats = await db.classMember.findMany({
    where: { classId, ...listedStudents },
    omit: { ltiScores: true },
  });
  const free = seats.filter((seat) => seat.userId === null);
  const byEmail = free.find((seat) => seat.email === viewer.email);
  if (byEmail) return byEmail;
  const sameName = (seat: Member) => nameKey(seat.name) === nameKey(name);
  const byNumber =
    number && seats.find((seat) => seat.studentNumber.toLowerCase() === number.toLowerCase());
  if (!byNumber) return free.find((seat) => !seat.email && !seat.studentNumber && sameName(seat));
  if (byNumber.userId !== null || !sameName(byNumber)) throw new Problem("not-on-roster");
  return byNumber;
}

type Claimant = Pick<Viewer, "id" | "email">;

/** Seats the viewer. Returning to a seat or merging two can change scores, so it is recorded. */
export async function claimSeat(site: Site, viewer: Claimant, seat: Member): Promise<void> {
  const { classId } = seat;
  const own = await site.db.classMember.findFirst({ where: { classId, userId: viewer.id } });
  if (!own) return site.db.$transaction((tx) => occupySeat(tx, viewer, seat));
  if (own.id === seat.id && !own.leftAt) return;
  const kind = own.leftAt ? "rejoin" : "merge-seats";
  await recordScores(
    site,
    { classId, memberIds: [own.id], mergedInto: seat.id },
    async ({ db }) => {
      await occupySeat(db, viewer, seat);
      await addEntry(db, { classId, viewer }, { kind, memberId: seat.id });
    },
  );
}

/** Gives the viewer their own seat back, or a free one. If they have another, the two are merged. */
export async function occupySeat(tx: Queryable, viewer: Claimant, seat: Member): Promise<void> {
  const { id, classId, name, email, studentNumber } = seat;
  const own = await tx.classMember.findFirst({ where: { classId, userId: viewer.id } });
  if (own?.removedAt && nameKey(own.name) !== nameKey(name)) await detachEarlierRecords(tx, own);
  if (own?.id === id) {
    const returned = own.removedAt && { name, email, studentNumber, removedAt: null };
    await tx.classMember.update({ where: { id }, data: { ...returned, leftAt: null } });
    return;
  }
  if (own) await mergeSeats(tx, own.id, id);
  const { count } = await tx.classMember.updateMany({
    where: { id, userId: null, removedAt: null },
    data: {
      userId: viewer.id,
      role: own && rankOf(own) > rankOf(seat) ? own.role : seat.role,
      email: email || viewer.email,
      studentNumber: studentNumber || own?.studentNumber,
      inviteCode: null,
      joinedAt: own?.joinedAt ?? new Date(),
    },
  });
  if (count === 0) throw new Problem("code-unknown");
}

/** Moves a seat's comments, adjustments, extensions, assignments, missions and LMS identity to another seat, and deletes it. */
export async function mergeSeats(tx: Queryable, fromId: string, intoId: string): Promise<void> {
  const move = { where: { memberId: fromId }, data: { memberId: intoId } };
  await mergeSections(tx, fromId, intoId);
  await tx.lineComment.updateMany(move);
  await tx.adjustment.updateMany(move);
  await tx.classChange.updateMany(move);
  await tx.scoreChange.updateMany(move);
  // If both entries have an extension for an assignment, the longer one is kept.
  for (const { assignmentId, dueAt } of await tx.extension.findMany({ where: move.where })) {
    const where = { assignmentId, memberId: intoId };
    await tx.extension.deleteMany({ where: { ...where, dueAt: { lt: dueAt } } });
    if (!(await tx.extension.count({ where })))
      await tx.extension.create({ data: { ...where, dueAt } });
  }
  // Only a seat with an account has these, and only one of the two has an account.
  await tx.examSitting.updateMany(move);
  await tx.draw.updateMany(move);
  const into = await tx.classMember.findUniqueOrThrow({ where: { id: intoId } });
  const inheritsLms = into.ltiUserId === null;
  if (inheritsLms) await tx.ltiEnrollment.updateMany(move);
  const { ltiUserId, ltiScores, removedAt } = await tx.classMember.delete({
    where: { id: fromId },
  });
  if (inheritsLms)
    await tx.classMember.update({ where: { id: intoId }, data: { ltiUserId, ltiScores } });
  else if (removedAt) {
    // The LMS still has the scores from before the removal.
    const data = { ltiScores: invalidateAccepted(ltiScores, into.ltiScores) };
    await tx.classMember.update({ where: { id: intoId }, data });
  }
}

/** The merged seat has the section of `intoId`, if that has one. For the other seat, this is a move. */
async function mergeSections(tx: Queryable, fromId: string, intoId: string): Promise<void> {
  const from = await tx.classMember.findUniqueOrThrow({ where: { id: fromId } });
  const into = await tx.classMember.findUniqueOrThrow({ where: { id: intoId } });
  const section = into.section || from.section;
  await changeSections(tx, from.classId, [{ student: from, to: section }]);
  await tx.classMember.update({ where: { id: intoId }, data: { section } });
  // If an instructor has set a score in the remaining seat, that decides the item.
  const decided = await tx.assignment.findMany({
    where: { adjustments: { some: { memberId: intoId, undoneAt: null } } },
    select: { item: true },
  });
  const kept = await tx.keptAssignment.findMany({
    where: { memberId: fromId, assignment: { item: { notIn: decided.map(({ item }) => item) } } },
    select: { assignment: { select: { id: true, item: true } } },
  });
  // An exam that the student has started always stays theirs, or they could sit another section's.
  const started = await tx.examSitting.findMany({
    where: { memberId: fromId, startedAt: { not: null }, assignment: { section: { not: "" } } },
    select: { assignment: { select: { id: true, item: true } } },
    orderBy: { startedAt: "asc" },
  });
  for (const { assignment } of [...kept, ...started]) {
    await tx.keptAssignment.deleteMany({
      where: { memberId: intoId, assignment: { item: assignment.item } },
    });
    await tx.keptAssignment.create({ data: { memberId: intoId, assignmentId: assignment.id } });
  }
}
