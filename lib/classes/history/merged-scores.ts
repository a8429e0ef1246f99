/**
 * One student can end up with two roster entries, which are then merged: one is deleted,
 * and the other remains. This file finds the scores that merges change in either entry.
 */
import type { ClassSite } from "../model/access";
import { findDoubleSittings } from "../model/double-sittings";
import type { Gradebook } from "../scoring/gradebook";
import { compareScores, loadScores, type ScoreDifference } from "./scores";

/** The id of the entry that remains, by the id of the one that is deleted. */
export type MergeTargets = ReadonlyMap<string, string>;

/** Gives the deleted entries' rows the ids of the remaining ones, so that they can be compared. */
function renameEntries(book: Gradebook, targets: MergeTargets): Gradebook {
  const rows = book.rows.map((row) => {
    const id = targets.get(row.student.id) ?? row.student.id;
    return { ...row, student: { ...row.student, id } };
  });
  return { ...book, rows };
}

/**
 * Call this before the merges. It returns a function that takes the deleted entries' scores from
 * before them and the remaining entries' from after them, and lists the differences.
 *
 * A merge can also change scores in the remaining entry: those that the staff had set by hand
 * (adjustments), and those of an exam that both entries have sat. So those scores are read now, and
 * their changes are listed too.
 */
export async function prepareMergeComparison(
  site: ClassSite,
  classId: string,
  targets: MergeTargets,
  now: number,
): Promise<typeof compareScores> {
  const memberIds = [...targets.values()];
  const adjustments = await site.db.adjustment.findMany({
    where: { memberId: { in: memberIds }, undoneAt: null },
    select: { memberId: true, assignment: { select: { item: true } } },
  });
  const doubles = await findDoubleSittings(site.db, targets);
  const cells = [
    ...adjustments.map(({ memberId, assignment: { item } }) => ({ memberId, item })),
    ...doubles.map(({ intoId, item }) => ({ memberId: intoId, item })),
  ];
  const keys = new Set(cells.map(({ memberId, item }) => `${memberId} ${item}`));
  const items = [...new Set(cells.map(({ item }) => item))];
  const remaining = await loadScores(site, { classId, memberIds, items }, now);
  const hadOwnScore = ({ memberId, item }: ScoreDifference) => keys.has(`${memberId} ${item}`);
  return (before, after) => {
    const ofRemaining = compareScores(remaining, after).filter(hadOwnScore);
    const ofDeleted = compareScores(renameEntries(before, targets), after);
    // If the deleted entry had no score where the remaining entry has an adjustment, that looks like
    // a new score. It is left out, because the history recorded it when the staff made the
    // adjustment.
    const hasOwnEntry = (cell: ScoreDifference) => cell.before === "" && hadOwnScore(cell);
    return [...ofRemaining, ...ofDeleted.filter((cell) => !hasOwnEntry(cell))];
  };
}
