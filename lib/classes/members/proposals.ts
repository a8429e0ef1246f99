/**
 * Proposes a roster entry for each student who joined with the class's code. A proposal rests on
 * what the student typed, so it takes effect only when an instructor confirms it.
 */
import { group, sort } from "d3-array";
import { countTypos } from "@/lib/i18n/typos";
import {
  createPersonIndex,
  indexPeople,
  nameKey,
  numberKey,
  numberKeyOf,
  type Person,
} from "../basics/person";
import { sectionKey } from "../basics/sections";
import type { Member } from "../model/access";

export type RosterEntry = Person & Pick<Member, "id" | "userId" | "isUnconfirmed" | "isWaiting">;

/** The details in which a student differs from the entry that they seem to be. */
export type Doubt = keyof Person;

export interface Proposal<Student> {
  readonly student: Student;
  /** The free entries that share a detail with the student, or nearly their name, the likeliest first. */
  readonly candidates: readonly Student[];
  /** Other students who claim the same entry or ID, or who already have it. */
  readonly rivals: readonly Student[];
  readonly doubts: readonly Doubt[];
  /**
   * Set if nothing speaks against it: the entry to match, or the student's own if the class
   * has no free entry.
   */
  readonly suggested: Student | undefined;
  /** Set if only the name fits one entry. Any classmate knows that, so it is not suggested. */
  readonly namesake: Student | undefined;
}

/** Many students can have one name. More than a few of them would not help anybody to choose. */
const mostListed = 5;

const differ = (a: string, b: string): boolean => a !== "" && b !== "" && a !== b;

function listDoubts(student: Person, entry: Person): Doubt[] {
  const keys = { name: nameKey, studentNumber: numberKey, section: sectionKey, email: String };
  const fields = Object.keys(keys) as Doubt[];
  return fields
    .filter((field) => student[field] !== entry[field])
    .filter((field) => differ(keys[field](student[field]), keys[field](entry[field])));
}

const isFree = ({ userId }: RosterEntry): boolean => userId === null;

/** Returns a function that finds the entries whose name is nearly that of a student. */
function indexByTypos<Entry extends Person>(
  entries: readonly Entry[],
): (student: Person) => Entry[] {
  const keyed = entries.map((entry) => ({ entry, key: nameKey(entry.name) }));
  return ({ name }) => {
    const typed = nameKey(name);
    const mostTypos = typed.length < 8 ? 1 : 2;
    const near = keyed
      .filter(({ key }) => Math.abs(key.length - typed.length) <= mostTypos)
      .map(({ entry, key }) => ({ entry, typos: countTypos(typed, key) }))
      .filter(({ typos }) => typos <= mostTypos);
    return sort(near, ({ typos }) => typos)
      .slice(0, mostListed)
      .map(({ entry }) => entry);
  };
}

/** Returns the proposals, with the contested ones first and the plain ones last. */
export function proposeMatches<Student extends RosterEntry>(
  students: readonly Student[],
): Proposal<Student>[] {
  const roster = students.filter(({ isUnconfirmed }) => !isUnconfirmed);
  const unconfirmed = students.filter(({ isUnconfirmed }) => isUnconfirmed);
  if (unconfirmed.length === 0) return [];

  const inRoster = createPersonIndex(roster);
  const findUnconfirmedWithNumber = indexPeople(unconfirmed, numberKeyOf);
  const hasFreeEntry = roster.some(isFree);

  /** The entries that the student says they are. A name counts only if nothing else fits. */
  function findClaim(student: Student): { claimed: Student[]; isByName: boolean } {
    const identified = new Set([...inRoster.byEmail(student), ...inRoster.byNumber(student)]);
    if (identified.size > 0) return { claimed: [...identified], isByName: false };

    const namesakes = inRoster.byName(student);
    const free = namesakes.filter(
      (entry) => isFree(entry) && !differ(numberKeyOf(entry), numberKeyOf(student)),
    );
    // A taken entry counts with any ID, because a wrong match may have filled that in.
    const claimed = free.length > 0 ? free : namesakes.filter((entry) => !isFree(entry));
    return { claimed: claimed.slice(0, mostListed), isByName: true };
  }

  const claims = unconfirmed.map((student) => ({ student, ...findClaim(student) }));
  const claimants = group(
    claims.flatMap(({ student, claimed }) => claimed.map((entry) => ({ student, entry }))),
    ({ entry }) => entry,
  );
  const listClaimants = (entry: Student): Student[] =>
    (claimants.get(entry) ?? []).slice(0, mostListed + 1).map(({ student }) => student);
  const findMistyped = indexByTypos(roster.filter((each) => isFree(each) && !claimants.has(each)));

  const proposals = claims.map(({ student, claimed, isByName }): Proposal<Student> => {
    const others = new Set([
      ...claimed.filter((entry) => !isFree(entry)),
      ...claimed.flatMap(listClaimants),
      ...findUnconfirmedWithNumber(student).slice(0, mostListed + 1),
    ]);
    others.delete(student);
    const rivals = [...others].slice(0, mostListed);
    const namesakes = inRoster.byName(student).filter(isFree).slice(0, mostListed);
    const sharing = [...new Set([...claimed.filter(isFree), ...namesakes])];
    const candidates = sharing.length > 0 ? sharing : findMistyped(student);
    const doubts = candidates[0] ? listDoubts(student, candidates[0]) : [];

    // Many students sign up with a private address, so that alone is no reason to hold back.
    const fitsOne = claimed.length === 1 && doubts.every((doubt) => doubt === "email");
    const fitting = fitsOne && rivals.length === 0 ? claimed[0] : undefined;
    const isNew = !hasFreeEntry && !student.isWaiting && rivals.length === 0;
    const identified = isByName ? undefined : fitting;
    const namesake = isByName ? fitting : undefined;
    return {
      student,
      candidates,
      rivals,
      doubts,
      suggested: isNew ? student : identified,
      namesake,
    };
  });
  return proposals.sort((a, b) => rankAttention(b) - rankAttention(a));
}

function rankAttention({ rivals, suggested, doubts }: Proposal<RosterEntry>): number {
  if (rivals.length > 0) return 3;
  if (!suggested) return 2;
  return doubts.length > 0 ? 1 : 0;
}
