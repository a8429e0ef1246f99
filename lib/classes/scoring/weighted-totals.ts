/** Computes a student's total in a class that weighs its categories of work. */
import { sum } from "d3-array";
import type { FilledCategory } from "../model/categories";
import { type Result, roundToHundredths, type Totals, totalsOf } from "./result";

/**
 * In a class with categories, `percent` is the weighted total. `total` and `maximum` are always
 * plain points.
 */
export interface WeightedTotals extends Totals {
  /** In the order of the categories. */
  readonly byCategory: readonly Totals[];
}

/**
 * A category in which nothing counts yet is left out, and the others share its weight.
 * @param results in the order of the assignments
 */
export function weightedTotalsOf(
  categories: readonly FilledCategory[],
  assignments: readonly { readonly id: string }[],
  results: readonly (Result | null)[],
): WeightedTotals {
  const plain = totalsOf(results);
  if (categories.length === 0) return { ...plain, byCategory: [] };
  const parts = categories.map(({ weight, assignmentIds }) => {
    const inCategory = assignments.map(({ id }) => assignmentIds.has(id));
    const ownResults = results.filter((_, index) => inCategory[index]);
    return { weight, totals: totalsOf(ownResults) };
  });
  const counted = parts.filter(({ totals }) => totals.maximum > 0);
  const possible = sum(counted, ({ weight }) => weight);
  const earned = sum(counted, ({ weight, totals }) => (weight * totals.total) / totals.maximum);
  return {
    ...plain,
    percent: possible > 0 ? roundToHundredths((100 * earned) / possible) : null,
    byCategory: parts.map(({ totals }) => totals),
  };
}
