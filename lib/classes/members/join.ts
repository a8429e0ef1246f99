/**
 * Joins a class with its code or a personal invitation. A seat is an entry of the class's roster.
 */
import { checkName } from "@/lib/i18n/names";
import { countAttempt, forgetOneAttempt } from "@/lib/auth/rate-limit";
import type { Viewer } from "@/lib/auth/viewer";
import { type Database, isUniqueViolation, type Queryable } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { normalizeCode } from "../basics/codes";
import { cleanStudentNumber, nameKey } from "../basics/person";
import { addEntry } from "../history/entries";
import { recordScores } from "../history/record";
import { type ClassSite, isStaff, listedStudents, type Member, rankOf } from "../model/access";
import { mergeSeats } from "./merge-seats";
import { detachEarlierRecords } from "./wrong-claim";

const codeGuesses = { name: "class-code", attempts: 20, windowMs: 15 * 60_000 };
const seatGuesses = { ...codeGuesses, name: "class-seat" };

/**
 * Whether the viewer is already in the class, and the code would not change their seat.
 * @param ownSeat the viewer's seat in the class
 * @param invited the seat that the code is for, if it is a personal invitation
 */
function hasAlreadyJoined(ownSeat: Member | null, invited: Member | null): boolean {
  if (ownSeat === null || ownSeat.leftAt !== null) return false;
  if (invited === null) return true;
  // An invitation works only once. A staff member who opens one to test it must not claim its seat,
  // unless that seat has a higher role than their own.
  return isStaff(ownSeat) && rankOf(invited) <= rankOf(ownSeat);
}

/**
 * Finds the class of a code, and the seat if the code is a personal invitation. Guesses are
 * rate-limited.
 */
export async function findInvitation(db: Database, viewer: Viewer, typed: string) {
  await countAttempt(db, codeGuesses, viewer.id);
  const code = normalizeCode(typed);
  const seat = await db.classMember.findUnique({
    where: { inviteCode: code },
    include: { class: true },
  });
  const classRow = seat?.class ?? (await db.class.findUnique({ where: { code } }));
  if (!classRow) throw new Problem("code-unknown");
  await forgetOneAttempt(db, codeGuesses, viewer.id);
  const ownSeat = await db.classMember.findFirst({
    where: { classId: classRow.id, userId: viewer.id },
  });
  const joined = hasAlreadyJoined(ownSeat, seat);
  // A personal invitation also admits to a class that is closed.
  const isClosed =
    classRow.archivedAt !== null || (seat === null && classRow.admission === "closed");
  if (isClosed && !joined) throw new Problem("class-closed");
  // A student who has left returns to their own row. A removed one must be admitted like a new one.
  const hasLeft = ownSeat !== null && ownSeat.leftAt !== null && ownSeat.removedAt === null;
  const seatToReturnTo = hasLeft ? ownSeat : null;
  // A returning student is offered their earlier name. If a removed student returns under another
  // name, `occupySeat` treats them as another person, and detaches some of the seat's scores.
  const name = ownSeat?.name ?? viewer.name;
  return { class: classRow, seat: seat ?? seatToReturnTo, joined, name };
}

export async function joinClass(
  site: ClassSite,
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
  const person = { name, email: viewer.email, studentNumber };
  try {
    if (seat) {
      await claimSeat(site, viewer, seat);
    } else if (removed) {
      await claimSeat(site, viewer, { ...removed, ...person });
    } else {
      await db.classMember.create({
        data: { classId: id, userId: viewer.id, ...person, joinedAt: new Date() },
      });
    }
  } catch (error) {
    // After a double click, the other request has already joined.
    if (!isUniqueViolation(error)) throw error;
  }
  return { id };
}

/**
 * Finds the unclaimed seat of somebody who joins with the class's code: by e-mail address, by
 * student ID, or by name. It never returns a staff seat, because accounts' e-mail addresses are not
 * verified, and anybody could sign up with an instructor's.
 */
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
  const unclaimed = seats.filter((seat) => seat.userId === null);
  const byEmail = unclaimed.find((seat) => seat.email === viewer.email);
  if (byEmail) return byEmail;
  const sameName = (seat: Member) => nameKey(seat.name) === nameKey(name);
  const hasNumber = (seat: Member) => seat.studentNumber.toLowerCase() === number.toLowerCase();
  const byNumber = number === "" ? undefined : seats.find(hasNumber);
  if (byNumber) {
    const isTaken = byNumber.userId !== null;
    if (isTaken || !sameName(byNumber)) throw new Problem("not-on-roster");
    return byNumber;
  }
  // A name alone finds only an entry that has nothing else to identify its student.
  const withOnlyName = unclaimed.filter((seat) => seat.email === "" && seat.studentNumber === "");
  return withOnlyName.find(sameName);
}

type Claimant = Pick<Viewer, "id" | "email">;

/**
 * Gives the viewer a seat. Returning to a seat or merging two seats can change scores, so those
 * cases are recorded in the class's history.
 */
export async function claimSeat(site: ClassSite, viewer: Claimant, seat: Member): Promise<void> {
  const { classId } = seat;
  const ownSeat = await site.db.classMember.findFirst({ where: { classId, userId: viewer.id } });
  if (!ownSeat) return site.db.$transaction((tx) => occupySeat(tx, viewer, seat));
  if (ownSeat.id === seat.id && !ownSeat.leftAt) return;
  const kind = ownSeat.leftAt ? "rejoin" : "merge-seats";
  await recordScores(
    site,
    { classId, memberIds: [ownSeat.id], mergedInto: seat.id },
    async ({ db }) => {
      await occupySeat(db, viewer, seat);
      await addEntry(db, { classId, viewer }, { kind, memberId: seat.id });
    },
  );
}

/**
 * Gives the viewer their own seat back, or a free one. If they have another, the two are merged.
 */
export async function occupySeat(tx: Queryable, viewer: Claimant, seat: Member): Promise<void> {
  const { id, classId, name, email, studentNumber } = seat;
  const ownSeat = await tx.classMember.findFirst({ where: { classId, userId: viewer.id } });
  const wasRemoved = ownSeat !== null && ownSeat.removedAt !== null;
  if (wasRemoved && nameKey(ownSeat.name) !== nameKey(name))
    await detachEarlierRecords(tx, ownSeat);
  if (ownSeat?.id === id) {
    // Removing a student erased these details.
    const restored = wasRemoved ? { name, email, studentNumber, removedAt: null } : {};
    await tx.classMember.update({ where: { id }, data: { ...restored, leftAt: null } });
    return;
  }
  if (ownSeat) await mergeSeats(tx, ownSeat.id, id);
  const hasHigherRole = ownSeat !== null && rankOf(ownSeat) > rankOf(seat);
  const { count } = await tx.classMember.updateMany({
    where: { id, userId: null, removedAt: null },
    data: {
      userId: viewer.id,
      role: hasHigherRole ? ownSeat.role : seat.role,
      email: email || viewer.email,
      studentNumber: studentNumber || ownSeat?.studentNumber,
      inviteCode: null,
      joinedAt: ownSeat?.joinedAt ?? new Date(),
    },
  });
  if (count === 0) throw new Problem("code-unknown");
}
