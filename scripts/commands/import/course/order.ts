/** Merges lists whose items are unique. */
import { diffArrays } from "diff";

/**
 * Adds the items of `other` that `list` lacks, each after its predecessor in `other`. Those without
 * one go before their successor, or else to the end, unless `firstStaysFirst` puts them at the start.
 */
export function mergeOrders<Item>(
  list: readonly Item[],
  other: readonly Item[],
  firstStaysFirst = false,
): Item[] {
  const result = [...list];
  const successor = other.find((item) => list.includes(item));
  let place = firstStaysFirst ? 0 : successor === undefined ? list.length : list.indexOf(successor);
  for (const item of other) {
    const known = result.indexOf(item);
    if (known < 0) result.splice(place++, 0, item);
    else place = known + 1;
  }
  return result;
}

/**
 * Puts the items that follow the notes into the order of `fresh`. The others stay behind their
 * predecessors in `current`.
 * @param follows whether an item of `current` takes its place from `fresh`, and leaves if that lacks it
 * @param isNew whether an item of `fresh` has no place yet
 */
export function mergeOrder<Item>(
  current: readonly Item[],
  fresh: readonly Item[],
  follows: (item: Item) => boolean,
  isNew: (item: Item) => boolean,
): Item[] {
  const staying = current.filter((item) => !follows(item) || fresh.includes(item));
  const ordered = mergeOrders(fresh.filter(follows), staying, true);
  // An item that somebody has moved says little about the place of its neighbor in the notes.
  const isAnchor = fresh.some(follows) ? follows : (item: Item) => ordered.includes(item);
  return mergeOrders(
    ordered,
    fresh.filter((item) => isNew(item) || isAnchor(item)),
  );
}

/** The most items that have the same order in both lists. Somebody has moved the others. */
export function findLongestCommonSubsequence<Item>(
  before: readonly Item[],
  after: readonly Item[],
): Item[] {
  return diffArrays([...before], [...after]).flatMap(({ added, removed, value }) =>
    added || removed ? [] : value,
  );
}
