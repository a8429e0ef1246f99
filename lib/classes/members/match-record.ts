/**
 * A match gives a roster entry to an account. If the account had one of its own, the two are
 * merged. The history keeps a record of both, from which it can be undone.
 */
import type { Queryable } from "@/lib/db";
import { insertEach } from "@/lib/db/insert-each";
import { createJsonReader } from "@/lib/db/json-column";
import { newId } from "@/lib/db/sql";
import type { Person } from "../basics/person";
import { addEntries, type NewEntry, type Origin } from "../history/entries";
import { isStaff } from "../model/access";
import { statusOf } from "../model/entry-status";
import type { FormerRounds } from "./rounds";

type Time = number | undefined;

export interface StoredExtension {
  readonly assignmentId: string;
  readonly dueAt: number;
}

/** A roster entry as it was before the match. */
export interface EntryState extends Person {
  readonly isUnconfirmed: boolean;
  readonly isListed: boolean;
  readonly ltiUserId: string | null;
  readonly extensions: readonly StoredExtension[];
  /** The ids of the assignments that it kept from another section. */
  readonly kept: readonly string[];
  /** The ids of its courses in the LMS. Records from 2.0 lack this and the next field. */
  readonly courseIds?: readonly string[];
  /** Set if its account had been deleted: when that one joined and left. */
  readonly formerAccount?: { readonly joinedAt: Time; readonly leftAt: Time } | undefined;
}

export interface MatchRecord {
  readonly entry: EntryState;
  /** Missing if the account had no entry in the class. */
  readonly ownEntry?: EntryState & {
    /** The ids of its rows that moved to the entry. */
    readonly rows: readonly string[];
    /** The extensions that the entry got from it. */
    readonly givenExtensions: readonly StoredExtension[];
  };
  /** Set if both had sat one exam. */
  readonly rounds?: FormerRounds | undefined;
}

type StoredRecord = MatchRecord & { readonly ownSeat?: MatchRecord["ownEntry"] };
const readStored = createJsonReader<StoredRecord>("SeatMatch.record");

/** Records from 2.0 have `ownSeat` in place of `ownEntry`. */
export function readMatchRecord(json: string): MatchRecord {
  const { ownSeat, ...record } = readStored(json);
  return { ownEntry: ownSeat, ...record };
}

export function loadEntries(tx: Queryable, ids: readonly string[]) {
  return tx.classMember.findMany({
    where: { id: { in: [...ids] } },
    include: {
      user: { select: { name: true, email: true } },
      extensions: true,
      keptAssignments: true,
      enrollments: true,
    },
  });
}

/** A roster entry with everything that its state is made from. */
export type LoadedEntry = Awaited<ReturnType<typeof loadEntries>>[number];

export const toStoredExtension = (row: { assignmentId: string; dueAt: Date }): StoredExtension => ({
  assignmentId: row.assignmentId,
  dueAt: row.dueAt.getTime(),
});

export function describeEntry(member: LoadedEntry): EntryState {
  const times = { joinedAt: member.joinedAt?.getTime(), leftAt: member.leftAt?.getTime() };
  return {
    name: member.name,
    email: member.email,
    studentNumber: member.studentNumber,
    section: member.section,
    isUnconfirmed: member.isUnconfirmed,
    isListed: member.removedAt === null,
    ltiUserId: member.ltiUserId,
    extensions: member.extensions.map(toStoredExtension),
    kept: member.keptAssignments.map(({ assignmentId }) => assignmentId),
    courseIds: member.enrollments.map(({ courseId }) => courseId),
    formerAccount: statusOf(member) === "account-deleted" ? times : undefined,
  };
}

/** Adds an entry to the history for each match. Only a student's can be undone. */
export async function recordMatches(
  tx: Queryable,
  origin: Origin,
  entry: Pick<NewEntry, "kind" | "reason">,
  matches: readonly { member: { id: string; role: string }; record: MatchRecord }[],
): Promise<void> {
  const changes = matches.map((match) => ({ ...match, changeId: newId() }));
  const entries = changes.map(({ changeId, member }) => ({
    ...entry,
    id: changeId,
    memberId: member.id,
  }));
  await addEntries(tx, origin, entries);

  const rows = changes
    .filter(({ member }) => !isStaff(member))
    .map(({ changeId, record }) => ({ changeId, record: JSON.stringify(record) }));
  await insertEach(tx, "SeatMatch", rows);
}
