/** Matches a roster's rows to the members of a class. */
import { group } from "d3-array";
import { nameKey, type Person } from "../basics/person";
import { sectionKey, sectionSpelling } from "../basics/sections";
import type { Member } from "../model/access";
import type { RosterRow, RowProblem } from "../spreadsheets/roster";

export type KnownMember = Person & Pick<Member, "id" | "role">;

interface NumberedRow extends RosterRow {
  /** For a row with only a name: how many earlier ones have the same name and section. */
  readonly earlierNamesakes?: number;
}

export interface PlannedRow extends NumberedRow {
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

/** A person is identified by e-mail address and student ID. They can have neither. */
function keysOf({ email, studentNumber }: Person): string[] {
  const keys: string[] = [];
  if (email !== "") keys.push(`email ${email}`);
  if (studentNumber !== "") keys.push(`number ${studentNumber.toLowerCase()}`);
  return keys;
}

/** Returns a function that lists the members whom a row could be about. */
function createMemberFinder(members: readonly KnownMember[]): (row: NumberedRow) => KnownMember[] {
  const byKey = new Map<string, KnownMember>();
  for (const member of members) for (const key of keysOf(member)) byKey.set(key, member);
  const namesakes = group(members, byName);
  const unpadded = new Map(members.map((member) => [byUnpaddedNumber(member), member]));

  return (row) => {
    // Rows with only a name are paired in order with the members of that name and section.
    const { earlierNamesakes: at } = row;
    if (at !== undefined) return namesakes.get(byName(row))?.slice(at, at + 1) ?? [];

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
function planUpdate(row: NumberedRow, member: KnownMember): PlannedRow {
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
  rows: readonly NumberedRow[],
  members: readonly KnownMember[],
): PlannedRow[] {
  const findMembers = createMemberFinder(members);
  const spell = sectionSpelling(members);
  // A row is a duplicate if an earlier one has the same key, or is about the same member.
  const seen = new Set<string>();
  const namesakeCounts = new Map<string, number>();
  function numberNamesake(row: NumberedRow): NumberedRow {
    // A row that is planned again, among only a few of the file's rows, keeps its number.
    if (keysOf(row).length > 0 || row.earlierNamesakes !== undefined) return row;
    const earlierNamesakes = namesakeCounts.get(byName(row)) ?? 0;
    namesakeCounts.set(byName(row), earlierNamesakes + 1);
    return { ...row, earlierNamesakes };
  }

  return rows.map((read): PlannedRow => {
    if (read.problem) return skip(read, read.problem);
    const row = numberNamesake({ ...read, section: spell(read.section) });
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
