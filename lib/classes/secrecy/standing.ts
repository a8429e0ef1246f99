/**
 * Anybody can sign out, sign up again, or join another class. So while one class withholds a
 * solution, it is withheld from the whole site, except from staff, and from students whose own
 * class has given them that work. Their class decides for them.
 *
 * A seat is an entry of a class's roster.
 */
import type { Viewer } from "@/lib/auth/viewer";
import type { Database } from "@/lib/db";
import { isStaff } from "../model/access";
import { missionItem } from "../model/item";
import { selectEntriesOf } from "../model/own-entries";

export interface Seat {
  readonly id: string;
  readonly classId: string;
  readonly section: string;
  /** Null if the seat only has the user's e-mail address, which restricts them and grants nothing. */
  readonly userId: string | null;
  readonly joinedAt: Date | null;
}

/** A user's seats in the classes that are not archived. */
export interface Standing {
  readonly asStudent: readonly Seat[];
  readonly asStaff: readonly Seat[];
  /** Whether an admin or an instructor has made them staff. Only their own classes restrict them. */
  readonly isTrusted: boolean;
}

export async function loadStanding(db: Database, viewer: Viewer): Promise<Standing> {
  const seats = await db.classMember.findMany({
    where: { ...selectEntriesOf(viewer), removedAt: null, class: { archivedAt: null } },
    select: { id: true, classId: true, role: true, section: true, userId: true, joinedAt: true },
  });
  const asStaff = seats.filter(isStaff);
  return {
    asStudent: seats.filter((seat) => !isStaff(seat)),
    asStaff,
    isTrusted: viewer.role !== "student" || asStaff.length > 0,
  };
}

/** A query filter for the assignments of these seats' classes. */
export function inClassesOf(seats: readonly Seat[]): { classId: { in: string[] } } {
  return { classId: { in: seats.map(({ classId }) => classId) } };
}

/**
 * The items that a student's classes have assigned, and the missions that the student has drawn.
 * Work that was already due when they joined does not count, or joining would open its solution.
 */
export async function listOwnItems(db: Database, { asStudent }: Standing): Promise<Set<string>> {
  const seats = asStudent.filter(({ userId }) => userId !== null);
  const sinceJoining = seats.flatMap(({ classId, joinedAt }) =>
    joinedAt ? { classId, OR: [{ dueAt: null }, { dueAt: { gte: joinedAt } }] } : [],
  );
  if (sinceJoining.length === 0) return new Set();

  const assigned = await db.assignment.groupBy({ by: ["item"], where: { OR: sinceJoining } });
  const drawn = await db.draw.groupBy({
    by: ["source"],
    where: { memberId: { in: seats.map(({ id }) => id) }, question: null },
  });
  const missions = drawn.map(({ source }) => missionItem(source));
  return new Set([...assigned.map(({ item }) => item), ...missions]);
}
