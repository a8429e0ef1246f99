/**
 * One student can end up with two seats, or roster entries, which are then merged: one is deleted,
 * and the other remains. This file finds the scores that the merge changes in either seat.
 */
import type { ClassSite } from "../model/access";
import type { Gradebook } from "../scoring/gradebook";
import { compareScores, loadScores, type ScoreDifference } from "./scores";

/**
 * Gives a one-student gradebook another member id, so that it can be compared with that member's.
 */
function renameSeat(book: Gradebook, id: string): Gradebook {
  return { ...book, rows: book.rows.map((row) => ({ ...row, student: { ...row.student, id } })) };
}

/**
 * Call this before the merge. It returns a function that takes the deleted seat's scores from
 * before the merge and the remaining seat's from after it, and lists the differences.
 *
 * The merge can also change scores that the staff had set by hand (adjustments) in the remaining
 * seat. So those scores are read now, and their changes are listed too.
 * @param memberId the seat that remains
 */
export async function prepareMergeComparison(
  site: ClassSite,
  classId: string,
  memberId: string,
  now: number,
): Promise<typeof compareScores> {
  const adjusted = await site.db.assignment.findMany({
    where: { classId, adjustments: { some: { memberId, undoneAt: null } } },
    select: { item: true },
  });
  const items = adjusted.map(({ item }) => item);
  const remaining = await loadScores(site, { classId, memberIds: [memberId], items }, now);
  const wasAdjusted = ({ item }: ScoreDifference) => items.includes(item);
  return (before, after) => {
    const ofRemaining = compareScores(remaining, after).filter(wasAdjusted);
    const ofDeleted = compareScores(renameSeat(before, memberId), after);
    // If the deleted seat had no score where the remaining seat has an adjustment, that looks like
    // a new score. It is left out, because the history recorded it when the staff made the
    // adjustment.
    const hasOwnEntry = (cell: ScoreDifference) => cell.before === "" && wasAdjusted(cell);
    return [...ofRemaining, ...ofDeleted.filter((cell) => !hasOwnEntry(cell))];
  };
}
