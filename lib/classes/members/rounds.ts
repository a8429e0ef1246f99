/**
 * Two entries that are merged may both have sat one exam. The sittings that do not count then get
 * rounds below zero, so that the others replace them as a make-up would.
 */
import { groups, max, min } from "d3-array";
import type { Queryable } from "@/lib/db";
import type { Sitting } from "../model/double-sittings";

/** The rounds that sittings had before a merge, by their ids. */
export type FormerRounds = Readonly<Record<string, number>>;

/** Puts the `others` before the `counted` sittings. A make-up that has not started stays ahead. */
export async function setAside(
  tx: Queryable,
  counted: readonly Sitting[],
  others: readonly Sitting[],
): Promise<FormerRounds> {
  const rounds = [0, ...[...counted, ...others].map(({ round }) => round)];
  const span = max(rounds)! - min(rounds)! + 1;
  for (const { id, round, startedAt } of others) {
    const data = { round: startedAt ? round - span : round + span };
    await tx.examSitting.update({ where: { id }, data });
  }
  return Object.fromEntries(others.map(({ id, round }) => [id, round]));
}

/** Gives an entry's sittings their former rounds. A make-up from after the merge stays the last. */
export async function restoreRounds(
  tx: Queryable,
  memberId: string,
  former: FormerRounds,
): Promise<void> {
  const all = await tx.examSitting.findMany({ where: { memberId }, orderBy: { round: "asc" } });
  for (const [, sittings] of groups(all, ({ assignmentId }) => assignmentId)) {
    let last = -Infinity;
    const rounds = sittings.map(
      ({ id, round }) => (last = Math.max(former[id] ?? round, last + 1)),
    );
    const moves = sittings.map(({ id, round }, at) => ({ id, from: round, to: rounds[at]! }));
    // In this order, no sitting moves to a round that another one still has.
    const down = moves.filter(({ from, to }) => to < from);
    const up = moves.filter(({ from, to }) => to > from).reverse();
    for (const { id, to } of [...down, ...up])
      await tx.examSitting.update({ where: { id }, data: { round: to } });
  }
}
