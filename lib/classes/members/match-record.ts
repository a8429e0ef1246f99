/**
 * A match gives a roster entry to an account. If the account had a seat of its own, the two are
 * merged. The match's entry in the history has a record of both seats, from which it can be undone.
 */
import type { Queryable } from "@/lib/db";
import { insertEach } from "@/lib/db/insert-each";
import { createJsonReader } from "@/lib/db/json-column";
import { newId } from "@/lib/db/sql";
import type { Person } from "../basics/person";
import { addEntries, type NewEntry, type Origin } from "../history/entries";
import { isStaff } from "../model/access";

export interface StoredExtension {
  readonly assignmentId: string;
  readonly dueAt: number;
}

/** A seat as it was before the match. */
export interface SeatState extends Person {
  readonly isUnconfirmed: boolean;
  readonly isListed: boolean;
  readonly ltiUserId: string | null;
  readonly extensions: readonly StoredExtension[];
  /** The ids of the assignments that it kept from another section. */
  readonly kept: readonly string[];
}

export interface MatchRecord {
  readonly entry: SeatState;
  /** Missing if the account had no seat in the class. */
  readonly ownSeat?: SeatState & {
    /** The ids of its rows that moved to the entry. */
    readonly rows: readonly string[];
    /** The extensions that the entry got from it. */
    readonly givenExtensions: readonly StoredExtension[];
  };
}

export const readMatchRecord = createJsonReader<MatchRecord>("SeatMatch.record");

export function loadSeats(tx: Queryable, ids: readonly string[]) {
  return tx.classMember.findMany({
    where: { id: { in: [...ids] } },
    include: {
      user: { select: { name: true, email: true } },
      extensions: true,
      keptAssignments: true,
    },
  });
}

/** A seat with everything that its state is made from. */
export type LoadedSeat = Awaited<ReturnType<typeof loadSeats>>[number];

export const toStoredExtension = (row: { assignmentId: string; dueAt: Date }): StoredExtension => ({
  assignmentId: row.assignmentId,
  dueAt: row.dueAt.getTime(),
});

export function describeSeat(seat: LoadedSeat): SeatState {
  return {
    name: seat.name,
    email: seat.email,
    studentNumber: seat.studentNumber,
    section: seat.section,
    isUnconfirmed: seat.isUnconfirmed,
    isListed: seat.removedAt === null,
    ltiUserId: seat.ltiUserId,
    extensions: seat.extensions.map(toStoredExtension),
    kept: seat.keptAssignments.map(({ assignmentId }) => assignmentId),
  };
}

/** Adds an entry to the history for each match. Only a student's can be undone. */
export async function recordMatches(
  tx: Queryable,
  origin: Origin,
  entry: Pick<NewEntry, "kind" | "reason">,
  matches: readonly { seat: { id: string; role: string }; record: MatchRecord }[],
): Promise<void> {
  const changes = matches.map((match) => ({ ...match, changeId: newId() }));
  const entries = changes.map(({ changeId, seat }) => ({
    ...entry,
    id: changeId,
    memberId: seat.id,
  }));
  await addEntries(tx, origin, entries);

  const rows = changes
    .filter(({ seat }) => !isStaff(seat))
    .map(({ changeId, record }) => ({ changeId, record: JSON.stringify(record) }));
  await insertEach(tx, "SeatMatch", rows);
}
