/**
 * Dates, points, extra time and rubrics also apply to work that has its score already. A form asks
 * first, so that an instructor changes such a score only on purpose.
 */
import type { Text } from "@/lib/contract/text";
import { Problem, type ProblemCode } from "@/lib/i18n/problem";
import { type Gradebook, workOf } from "./gradebook";
import type { Result } from "./result";

export interface AffectedScore {
  readonly student: string;
  readonly title: Text;
  /** As "score/maximum". `after` is null if the score would no longer count. */
  readonly before?: string;
  readonly after: string | null;
}

const mostListed = 20;

export const formatScore = ({ score, maximum }: Result): string => `${score}/${maximum}`;

/** A score that a person entered must keep its share of the points. Any other must not lose. */
function isAffected(before: Result, after: Result | undefined): boolean {
  const isEntered = before.basis === "override" || before.status === "marked";
  if (!before.counts || (before.score === 0 && !isEntered)) return false;
  // More time for overdue work is meant to reopen it.
  if (!after?.counts) return before.basis !== "overdue";
  if (after.maximum === 0) return before.maximum > 0;
  const gain = after.score / after.maximum - before.score / before.maximum;
  // Scores are rounded to hundredths of a point.
  const rounding = 0.005 / after.maximum + 0.005 / before.maximum;
  return (isEntered ? Math.abs(gain) : -gain) > rounding;
}

/** Any difference, including a gain, and partial credit that does not count yet. */
const differs = (before: Result, after: Result | undefined): boolean =>
  before.score !== after?.score || before.counts !== after.counts;

/** Throws a problem that lists these changes, if there are any. */
export function refuseChanges(
  changes: readonly AffectedScore[],
  code: ProblemCode = "scores-would-change",
): void {
  if (changes.length > 0)
    throw new Problem(code, { count: changes.length, changes: changes.slice(0, mostListed) });
}

export function listAffectedScores(
  before: Gradebook,
  after: Gradebook,
  isListed = differs,
): AffectedScore[] {
  const rows = new Map(after.rows.map((row) => [row.student.id, row]));
  return before.rows.flatMap((row) => {
    const work = workOf(after, rows.get(row.student.id));
    return workOf(before, row).flatMap(({ assignment: { item, title }, result }) => {
      const now = work.find(({ assignment }) => assignment.item === item)?.result;
      if (!isListed(result, now)) return [];
      const student = row.student.name;
      const was = result.counts || result.score > 0 ? formatScore(result) : `–/${result.maximum}`;
      const stopsCounting = !now || (result.counts && !now.counts);
      return { student, title, before: was, after: stopsCounting ? null : formatScore(now) };
    });
  });
}

/** Throws `scores-would-change` if a change has affected existing scores. */
export function refuseSideEffects(before: Gradebook, after: Gradebook): void {
  const affected = listAffectedScores(before, after, isAffected);
  if (affected.length === 0) return;
  // Gains alone need no confirmation, but a list without them would mislead.
  const others = listAffectedScores(
    before,
    after,
    (was, now) => differs(was, now) && !isAffected(was, now),
  );
  refuseChanges([...affected, ...others]);
}
