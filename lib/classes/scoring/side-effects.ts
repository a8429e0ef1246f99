/**
 * Finds the scores that a change would move as a side effect. New dates, points, extra time and
 * rubrics also apply to work that already has its score. A form lists those scores and asks first,
 * so that an instructor changes them only on purpose.
 */
import type { Text } from "@/lib/contract/text";
import { Problem } from "@/lib/i18n/problem";
import { createNamer } from "../basics/namesakes";
import { type Gradebook, workOf } from "./gradebook";
import { hasEarlyScore, type Result } from "./result";

export interface AffectedScore {
  readonly student: string;
  readonly title: Text;
  /** As "score/maximum". `after` is null if the score would no longer count. */
  readonly before?: string;
  readonly after: string | null;
  /** Absent if the score keeps its percentage, or has none before or after the change. */
  readonly direction?: "rise" | "fall" | undefined;
}

/** How many scores rise and fall, as a percentage of their maximum. */
export interface ScoreTrend {
  readonly rises: number;
  readonly falls: number;
}

export const formatScore = ({ score, maximum }: Result): string => `${score}/${maximum}`;

/** Compares two scores as percentages of their maximums. */
function findDirection(before: Result, after: Result): AffectedScore["direction"] {
  if (before.maximum === 0 || after.maximum === 0) return undefined;
  const gain = after.score / after.maximum - before.score / before.maximum;
  // Scores are rounded to hundredths of a point.
  const rounding = 0.005 / after.maximum + 0.005 / before.maximum;
  if (Math.abs(gain) <= rounding) return undefined;
  return gain > 0 ? "rise" : "fall";
}

/**
 * Whether a change needs a confirmation. It does if the score falls as a percentage of its maximum.
 * For a score that a person entered, a rise in that percentage needs one too.
 */
function needsConfirmation(before: Result, after: Result | undefined): boolean {
  const isEntered = before.basis === "override" || before.status === "marked";
  if (!before.counts && !isEntered) return false;
  const hasNothingToLose = before.score === 0 && !isEntered;
  if (hasNothingToLose) return false;
  // A score that stops counting needs a confirmation, unless the work was overdue. An instructor
  // who gives more time for overdue work intends to reopen it.
  if (!after || (before.counts && !after.counts)) return before.basis !== "overdue";
  if (after.maximum === 0) return before.maximum > 0;
  const direction = findDirection(before, after);
  return isEntered ? direction !== undefined : direction === "fall";
}

/**
 * Whether a result changes at all. This includes gains, and partial credit that does not count yet.
 */
function differs(before: Result, after: Result | undefined): boolean {
  // A reading has no points, and so no score.
  if (before.maximum === 0 && !after?.maximum) return false;
  if (after === undefined) return true;
  return before.score !== after.score || before.counts !== after.counts;
}

/** The most scores or students that a confirmation lists. */
export const mostListed = 20;

/**
 * The error that asks to confirm these changes.
 * @param warning another reason to ask, which the form shows before the changes
 */
export function askToConfirm(changes: readonly AffectedScore[], warning?: Text): Problem {
  const rises = changes.filter(({ direction }) => direction === "rise").length;
  const falls = changes.filter(({ direction }) => direction === "fall").length;
  const trend: ScoreTrend = { rises, falls };
  const details = { count: changes.length, trend, warning, changes: changes.slice(0, mostListed) };
  return new Problem("scores-would-change", details, warning);
}

/** Throws `scores-would-change` with these changes, if there are any. */
export function refuseChanges(changes: readonly AffectedScore[]): void {
  if (changes.length > 0) throw askToConfirm(changes);
}

/** Compares two gradebooks, and lists the cells for which `isListed` is true. */
export function listAffectedScores(
  before: Gradebook,
  after: Gradebook,
  isListed = differs,
): AffectedScore[] {
  const rows = new Map(after.rows.map((row) => [row.student.id, row]));
  const nameOf = createNamer(before.rows.map(({ student }) => student));
  return before.rows.flatMap((row) => {
    const work = workOf(after, rows.get(row.student.id));
    return workOf(before, row).flatMap(({ assignment: { item, title }, result }) => {
      const changed = work.find(({ assignment }) => assignment.item === item)?.result;
      if (!isListed(result, changed)) return [];
      const hadScore = result.counts || hasEarlyScore(result);
      const stopsCounting = !changed || (result.counts && !changed.counts);
      return {
        student: nameOf(row.student),
        title,
        before: hadScore ? formatScore(result) : `–/${result.maximum}`,
        after: stopsCounting ? null : formatScore(changed),
        direction: hadScore && !stopsCounting ? findDirection(result, changed) : undefined,
      };
    });
  });
}

/** Throws `scores-would-change` if a change has affected existing scores. */
export function refuseSideEffects(before: Gradebook, after: Gradebook): void {
  const affected = listAffectedScores(before, after, needsConfirmation);
  if (affected.length === 0) return;
  // The other changes, such as gains, need no confirmation. They are listed too, so that the
  // instructor sees the whole effect.
  const others = listAffectedScores(
    before,
    after,
    (was, now) => differs(was, now) && !needsConfirmation(was, now),
  );
  refuseChanges([...affected, ...others]);
}
