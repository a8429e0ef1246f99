/** Lists and moves the rows that belong to entries, with one statement for many entries. */
import { join, raw, sqltag } from "@prisma/client/runtime/client";
import type { Queryable } from "@/lib/db";
import { updateEach } from "@/lib/db/update-each";

/** The rows that come from the work of a roster entry's account. */
export const workTables = ["ExamSitting", "Draw", "LineComment", "KeptWork"] as const;
/** The rows that come from the staff's decisions about a roster entry. */
export const decisionTables = ["Adjustment", "ClassChange", "ScoreChange"] as const;

export type EntryTable = (typeof workTables | typeof decisionTables)[number];

export interface EntryRow {
  readonly id: string;
  readonly memberId: string;
}

export function listRows(
  tx: Queryable,
  table: EntryTable,
  memberIds: readonly string[],
): Promise<EntryRow[]> {
  return tx.$queryRaw(
    sqltag`SELECT "id", "memberId" FROM ${raw(`"${table}"`)} WHERE "memberId" IN (${join(memberIds)})`,
  );
}

/** The ids of a roster entry's rows of work that were made at or after a time. */
export async function listWorkSince(
  tx: Queryable,
  memberId: string,
  since: Date,
): Promise<string[]> {
  const query = { where: { memberId, createdAt: { gte: since } }, select: { id: true } };
  const rows = [
    ...(await tx.examSitting.findMany(query)),
    ...(await tx.draw.findMany(query)),
    ...(await tx.lineComment.findMany(query)),
    ...(await tx.keptWork.findMany(query)),
  ];
  return rows.map(({ id }) => id);
}

/**
 * Gives rows to other entries.
 * @param targets the new entry of the rows that have each value in `column`
 */
export async function moveRows(
  tx: Queryable,
  table: EntryTable | "LtiEnrollment",
  column: "id" | "memberId",
  targets: ReadonlyMap<string, string>,
): Promise<void> {
  const updates = [...targets].map(([key, memberId]) => ({ key, data: { memberId } }));
  await updateEach(tx, table, column, updates);
}
