/** Matches a roster's rows to the members of a class. */
import { nameKey, type Person } from "../basics/person";
import { sectionKey, sectionSpelling } from "../basics/sections";
import type { Member } from "../model/access";
import type { RosterRow, RowProblem } from "../spreadsheets/roster";

export type KnownMember = Person & Pick<Member, "id" | "role">;

export interface PlannedRow extends RosterRow {
  readonly change: "add" | "update" | "none" | "skip";
  readonly memberId?: string;
  /** The student's section now, if the row moves them out of it. */
  readonly movesFrom?: string;
}

export const personOf = ({ name, email, studentNumber, section }: Person): Person => ({
  name,
  email,
  studentNumber,
  section,
});

// These functions make the keys under which a row and a member are recognized as one person.
const byName = ({ name, section }: Person) => `name ${nameKey(name)} ${sectionKey(section)}`;

const byUnpaddedNumber = ({ name, studentNumber }: Person) =>
  `${nameKey(name)} ${studentNumber.replace(/^0+(?=.)/, "")}`;

/**
 * A person is identified by e-mail address and student ID. Only a person who has neither is
 * identified by name and section.
 */
function keysOf(person: Person): string[] {
  const { email, studentNumber } = person;
  const keys: string[] = [];
  if (email !== "") keys.push(`email ${email}`);
  if (studentNumber !== "") keys.push(`number ${studentNumber.toLowerCase()}`);
  return keys.length > 0 ? keys : [byName(person)];
}

/** Returns a function that lists the members whom a row could be about. */
function createMemberFinder(members: readonly KnownMember[]): (row: Person) => KnownMember[] {
  const byKey = new Map<string, KnownMember>();
  for (const member of members)
    for (const key of [...keysOf(member), byName(member)]) byKey.set(key, member);
  const unpadded = new Map(members.map((member) => [byUnpaddedNumber(member), member]));

  return (row) => {
    const exact = new Set(keysOf(row).flatMap((key) => byKey.get(key) ?? []));
    if (exact.size > 0) return [...exact];
    if (row.studentNumber === "") return [];
    // A workbook can store the ID 7 and display it as 007. A member who was imported by an earlier
    // release may have it without the zeros, so this compares the name and the unpadded ID.
    const member = unpadded.get(byUnpaddedNumber(row));
    return member ? [member] : [];
  };
}

/** Plans a row that is about a member. An empty cell keeps what the member has. */
function planUpdate(row: RosterRow, member: KnownMember): PlannedRow {
  // If a row has no name, the file's reader fills in its ID or the start of its e-mail address.
  // Such a placeholder must not replace the member's real name.
  const isUnnamed = row.name === row.studentNumber || row.name === row.email.split("@")[0];
  const merged = {
    name: isUnnamed ? member.name : row.name,
    email: row.email || member.email,
    studentNumber: row.studentNumber || member.studentNumber,
    section: row.section || member.section,
  };
  const isUnchanged = JSON.stringify(merged) === JSON.stringify(personOf(member));
  const change = isUnchanged ? "none" : "update";
  const planned: PlannedRow = { ...row, ...merged, memberId: member.id, change };
  const changesSection =
    member.section !== "" && sectionKey(member.section) !== sectionKey(merged.section);
  return changesSection ? { ...planned, movesFrom: member.section } : planned;
}

function skip(row: RosterRow, problem: RowProblem): PlannedRow {
  return { ...row, change: "skip", problem };
}

/** Decides for each row whether it adds a student, updates one, changes nothing, or is skipped. */
export function planRoster(
  rows: readonly RosterRow[],
  members: readonly KnownMember[],
): PlannedRow[] {
  const findMembers = createMemberFinder(members);
  const spell = sectionSpelling(members);
  // A row is a duplicate if an earlier one has the same key, or is about the same member.
  const seen = new Set<string>();
  return rows.map((read): PlannedRow => {
    if (read.problem) return skip(read, read.problem);
    const row = { ...read, section: spell(read.section) };
    const matches = findMembers(row);
    const matchesStaff = matches.some(({ role }) => role !== "student");
    if (matches.length > 1 || matchesStaff) return skip(row, "conflict");

    const [member] = matches;
    const keys = member ? [...keysOf(row), member.id] : keysOf(row);
    if (keys.some((key) => seen.has(key))) return skip(row, "duplicate");
    for (const key of keys) seen.add(key);
    return member ? planUpdate(row, member) : { ...row, change: "add" };
  });
}
