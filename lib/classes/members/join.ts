/**
 * Joins a class with its code or a personal invitation.
 *
 * Anybody can type a name, a student ID or an e-mail address. So the class's code gives a student a
 * new, unconfirmed entry, which an instructor matches with the roster (../actions/matches.ts). Only
 * an invitation, a verified address or an LMS launch leads straight to an existing entry.
 */
import { checkName } from "@/lib/i18n/names";
import { countAttempt, forgetOneAttempt } from "@/lib/auth/rate-limit";
import type { Viewer } from "@/lib/auth/viewer";
import { type Database, isUniqueViolation } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { normalizeCode } from "../basics/codes";
import { cleanStudentNumber, type Person } from "../basics/person";
import { sectionKey, sectionSpelling } from "../basics/sections";
import { addEntry, type ChangeKind } from "../history/entries";
import { recordScores } from "../history/record";
import {
  type ClassRow,
  type ClassSite,
  confirmedStudents,
  isStaff,
  type Member,
  rankOf,
} from "../model/access";
import { columnsFor, entriesThatAre, statusOf } from "../model/entry-status";
import { describeEntry, loadEntries, recordMatches } from "./match-record";
import { mergeEntries } from "./merge-entries";

const codeGuesses = { name: "class-code", attempts: 20, windowMs: 15 * 60_000 };

/**
 * Whether the viewer is already in the class, and the code would not change their entry.
 * @param ownEntry the viewer's entry in the class
 * @param invited the entry that the code is for, if it is a personal invitation
 */
function hasAlreadyJoined(ownEntry: Member | null, invited: Member | null): boolean {
  if (ownEntry === null || ownEntry.leftAt !== null) return false;
  if (invited === null) return true;
  // An invitation works only once. A staff member who opens one to test it must not claim its entry,
  // unless that entry has a higher role than their own.
  return isStaff(ownEntry) && rankOf(invited) <= rankOf(ownEntry);
}

export interface Invitation {
  readonly class: ClassRow;
  /** The entry that is known to be the viewer's. Without one, they have to say who they are. */
  readonly entry: Member | null;
  readonly isPersonal: boolean;
  /** The viewer's entry in the class, even if they have left or were removed. */
  readonly ownEntry: Member | null;
  readonly joined: boolean;
}

/** Finds the class of a code, and the entry that it leads to. Guesses are rate-limited. */
export async function findInvitation(
  db: Database,
  viewer: Viewer,
  typed: string,
): Promise<Invitation> {
  await countAttempt(db, codeGuesses, viewer.id);
  const code = normalizeCode(typed);
  const invited = await db.classMember.findUnique({
    where: { inviteCode: code },
    include: { class: true },
  });
  const classRow = invited?.class ?? (await db.class.findUnique({ where: { code } }));
  if (!classRow) throw new Problem("code-unknown");
  await forgetOneAttempt(db, codeGuesses, viewer.id);

  const ownEntry = await db.classMember.findFirst({
    where: { classId: classRow.id, userId: viewer.id },
  });
  const joined = hasAlreadyJoined(ownEntry, invited);
  const isPersonal = invited !== null;
  // A personal invitation also admits to a class that is closed.
  const isClosed = classRow.archivedAt !== null || (!isPersonal && classRow.admission === "closed");
  if (isClosed && !joined) throw new Problem("class-closed");

  // A student who has left returns to their own row. A removed one must be admitted like a new one.
  const hasLeft = ownEntry !== null && statusOf(ownEntry) === "left";
  const entry = invited ?? (hasLeft ? ownEntry : await findVerifiedEntry(db, viewer, classRow.id));
  return { class: classRow, entry, isPersonal, ownEntry, joined };
}

/** The free entry with the viewer's address, if a sign-in provider has verified that address. */
async function findVerifiedEntry(
  db: Database,
  { id, email }: Viewer,
  classId: string,
): Promise<Member | null> {
  const isVerified = (await db.user.count({ where: { id, emailVerified: { not: null } } })) > 0;
  if (!isVerified) return null;
  return db.classMember.findFirst({
    where: { classId, email, userId: null, ...confirmedStudents },
  });
}

/**
 * The sections from which a new student chooses theirs. "" stands for none. It is offered only
 * where a single section may be for a part of the class, because no section means less work.
 */
export async function listSectionChoices(db: Database, classId: string): Promise<string[]> {
  const by = ["section" as const];
  const ofStudents = await db.classMember.groupBy({ by, where: { classId, ...confirmedStudents } });
  const ofWork = await db.assignment.groupBy({ by, where: { classId } });
  const all = [...ofStudents, ...ofWork].map(({ section }) => section);
  const spellings = all.filter((section) => section !== "").map(sectionSpelling([]));
  const sections = [...new Set(spellings)].sort();

  const isEverybodyInOne = ofStudents.length > 0 && ofStudents.every(({ section }) => section);
  const isRequired = sections.length > 1 || isEverybodyInOne;
  return isRequired ? sections : [...sections, ""];
}

interface JoinInput extends Partial<Omit<Person, "email">> {
  readonly code: string;
}

/** Adds the viewer to the class. If it admits only its roster, they may wait for an instructor. */
export async function joinClass(
  site: ClassSite,
  viewer: Viewer,
  input: JoinInput,
): Promise<{ id: string }> {
  const invitation = await findInvitation(site.db, viewer, input.code);
  const { entry, isPersonal, joined } = invitation;
  const { id } = invitation.class;
  if (joined) return { id };

  try {
    if (entry) await claimEntry(site, viewer, entry, isPersonal ? "join-invited" : "join-verified");
    else await joinUnconfirmed(site, viewer, invitation, input);
  } catch (error) {
    // After a double click, the other request has already joined.
    if (!isUniqueViolation(error)) throw error;
  }
  return { id };
}

async function chooseSection(db: Database, classId: string, chosen = ""): Promise<string> {
  const choices = await listSectionChoices(db, classId);
  const section = choices.find((each) => sectionKey(each) === sectionKey(chosen.trim()));
  if (section === undefined) throw new Problem("section-unknown");
  return section;
}

/** A removed student gets their own entry back, but has to be confirmed again. */
async function joinUnconfirmed(
  site: ClassSite,
  viewer: Viewer,
  { class: { id: classId, admission }, ownEntry }: Invitation,
  input: JoinInput,
): Promise<void> {
  const isWaiting = admission === "roster";
  const data = {
    name: checkName(input.name ?? ownEntry?.name ?? viewer.name),
    email: viewer.email,
    studentNumber: cleanStudentNumber(input.studentNumber || (ownEntry?.studentNumber ?? "")),
    section: findSettledSection(ownEntry) || (await chooseSection(site.db, classId, input.section)),
    ...columnsFor(isWaiting ? "waiting" : "unconfirmed"),
    joinedAt: ownEntry?.joinedAt ?? (isWaiting ? null : new Date()),
  };
  if (!ownEntry) {
    await site.db.classMember.create({ data: { ...data, classId, userId: viewer.id } });
    return;
  }

  const memberId = ownEntry.id;
  await recordScores(site, { classId, memberIds: [memberId] }, async ({ db }) => {
    const where = { id: memberId, removedAt: { not: null } };
    const { count } = await db.classMember.updateMany({ where, data });
    if (count > 0 && !isWaiting)
      await addEntry(db, { classId, viewer }, { kind: "rejoin", memberId });
  });
}

/** A student who has been in the class cannot choose another section by joining again. */
export const findSettledSection = (ownEntry: Member | null): string =>
  ownEntry?.joinedAt ? ownEntry.section : "";

/**
 * Gives the viewer an entry that is known to be theirs, and merges any other of theirs into it.
 * @param proof what the history says of a student who was not in the class. An LMS launch gets none
 */
export async function claimEntry(
  site: ClassSite,
  viewer: Pick<Viewer, "id" | "email">,
  entry: Member,
  proof?: ChangeKind,
): Promise<void> {
  const { id, classId } = entry;
  const origin = { classId, viewer };
  const ownEntry = await site.db.classMember.findFirst({ where: { classId, userId: viewer.id } });
  if (!ownEntry) return takeFreeEntry(site.db, viewer, entry, proof);
  const isOwn = ownEntry.id === id;
  if (isOwn && !ownEntry.leftAt) return;

  const kind = ownEntry.leftAt && ownEntry.joinedAt ? "rejoin" : "merge-seats";
  const mergedInto = isOwn ? undefined : new Map([[ownEntry.id, id]]);
  await recordScores(site, { classId, memberIds: [ownEntry.id], mergedInto }, async ({ db }) => {
    if (mergedInto) await mergeEntries(db, mergedInto, { ...origin, kind });
    else await addEntry(db, origin, { kind, memberId: id });
    await db.classMember.update({ where: { id }, data: { leftAt: null } });
  });
}

function takeFreeEntry(
  db: Database,
  viewer: Pick<Viewer, "id" | "email">,
  entry: Member,
  proof: ChangeKind | undefined,
): Promise<void> {
  const { id, classId } = entry;
  return db.$transaction(async (tx) => {
    const [before] = proof && !isStaff(entry) ? await loadEntries(tx, [id]) : [];
    const { count } = await tx.classMember.updateMany({
      where: { id, userId: null, ...entriesThatAre.listed },
      data: {
        userId: viewer.id,
        email: entry.email || viewer.email,
        inviteCode: null,
        joinedAt: new Date(),
        ...columnsFor("joined"),
      },
    });
    if (count === 0) throw new Problem("code-unknown");
    if (!proof || !before) return;

    const match = { member: entry, record: { entry: describeEntry(before) } };
    await recordMatches(tx, { classId, viewer }, { kind: proof }, [match]);
  });
}
