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

/** The e-mail address and the student ID identify a person. Only without both does the name. */
function keysOf(person: Person): string[] {
  const { email, studentNumber } = person;
  const keys = [
    email && `email ${email}`,
    studentNumber && `number ${studentNumber.toLowerCase()}`,
  ];
  return keys.some(Boolean) ? keys.filter(Boolean) : [byName(person)];
}

/** Decides for each row whether it adds a student, updates one, changes nothing, or is skipped. */
export function planRoster(
  rows: readonly RosterRow[],
  members: readonly KnownMember[],
): PlannedRow[] {
  const known = new Map(
    members.flatMap((member) => [...keysOf(member), byName(member)].map((key) => [key, member])),
  );
  const unpadded = new Map(members.map((member) => [byUnpaddedNumber(member), member]));
  const seen = new Set<string>();
  const spell = sectionSpelling(members);
  return rows.map((read): PlannedRow => {
    const row = read.problem ? read : { ...read, section: spell(read.section) };
    const skip = (problem: RowProblem): PlannedRow => ({ ...row, change: "skip", problem });
    if (row.problem) return skip(row.problem);
    const keys = keysOf(row);
    const [exact, another] = new Set(keys.flatMap((key) => known.get(key) ?? []));
    // Earlier releases dropped the leading zeros that a workbook only displays.
    const member = exact ?? (row.studentNumber ? unpadded.get(byUnpaddedNumber(row)) : undefined);
    if (another || (member && member.role !== "student")) return skip("conflict");
    if (member) keys.push(member.id);
    if (keys.some((key) => seen.has(key))) return skip("duplicate");
    for (const key of keys) seen.add(key);
    if (!member) return { ...row, change: "add" };
    // A row without a name has its ID or address in that place, which must not replace a real name.
    const unnamed = [row.studentNumber, row.email.split("@")[0]].includes(row.name);
    const merged = {
      name: unnamed ? member.name : row.name,
      email: row.email || member.email,
      studentNumber: row.studentNumber || member.studentNumber,
      section: row.section || member.section,
    };
    const isUnchanged = JSON.stringify(merged) === JSON.stringify(personOf(member));
    const changesSection =
      member.section !== "" && sectionKey(member.section) !== sectionKey(merged.section);
    return {
      ...row,
      ...merged,
      memberId: member.id,
      change: isUnchanged ? "none" : "update",
      ...(changesSection && { movesFrom: member.section }),
    };
  });
}
