/** A roster entry's status: how its columns are read, selected and set. */
import type { Prisma } from "@/lib/db";

export type EntryStatus =
  /** Has asked to join, and is hidden until an instructor decides. */
  | "waiting"
  /** Hidden by an instructor. The entry keeps its work, in case the student returns. */
  | "removed"
  | "account-deleted"
  | "invited"
  | "left"
  /** Has joined with the class's code, so the entry's name, address and ID prove nothing. */
  | "unconfirmed"
  | "joined";

export interface StatusColumns {
  readonly userId: string | null;
  readonly accountDeletedAt: Date | null;
  readonly leftAt: Date | null;
  readonly removedAt: Date | null;
  readonly isWaiting: boolean;
  readonly isUnconfirmed: boolean;
}

export function statusOf(entry: StatusColumns): EntryStatus {
  if (entry.isWaiting) return "waiting";
  if (entry.removedAt) return "removed";
  if (!entry.userId) return entry.accountDeletedAt ? "account-deleted" : "invited";
  if (entry.leftAt) return "left";
  return entry.isUnconfirmed ? "unconfirmed" : "joined";
}

/** Query filters. */
export const entriesThatAre = {
  /** Neither waiting nor removed. */
  listed: { removedAt: null },
  /** Listed, and has not left. */
  present: { leftAt: null },
  /** Listed, with details that do not rest on the student's own word. */
  confirmed: { removedAt: null, isUnconfirmed: false },
  waiting: { isWaiting: true },
  listedOrWaiting: { OR: [{ removedAt: null }, { isWaiting: true }] },
} satisfies Record<string, Prisma.ClassMemberWhereInput>;

type SetColumns = Omit<StatusColumns, "userId" | "accountDeletedAt">;

/** The columns that give the entry of an account this status. */
export function columnsFor(status: "waiting" | "unconfirmed" | "joined"): SetColumns {
  const isWaiting = status === "waiting";
  const hiddenAt = isWaiting ? new Date() : null;
  return { isWaiting, removedAt: hiddenAt, leftAt: hiddenAt, isUnconfirmed: status !== "joined" };
}
