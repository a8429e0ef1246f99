/** Finds the scores that a merge of two seats replaces, in either of them. */
import type { ClassSite } from "../model/access";
import type { Gradebook } from "../scoring/gradebook";
import { compareScores, loadScores, type ScoreDifference } from "./scores";

function renameSeat(book: Gradebook, id: string): Gradebook {
  return { ...book, rows: book.rows.map((row) => ({ ...row, student: { ...row.student, id } })) };
}

/**
 * Reads the remaining seat before the merge. Returns a function that compares the other seat's
 * earlier scores, and those that the staff had set in this one, with the merged scores.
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
    const ofOther = compareScores(renameSeat(before, memberId), after);
    // The adjustment's own entry already explains a score that fills an empty cell.
    return [...ofRemaining, ...ofOther.filter((cell) => cell.before !== "" || !wasAdjusted(cell))];
  };
}
