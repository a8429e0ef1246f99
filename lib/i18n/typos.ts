import { distance } from "fastest-levenshtein";

/** Counts the letters that were added, left out, replaced, or swapped with their neighbor. */
export function countTypos(typed: string, meant: string): number {
  const edits = distance(typed, meant);
  // The library counts a swap as two edits. Looking for swaps is not worth it in an unrelated word.
  if (edits < 2 || edits > 4) return edits;

  for (let at = 1; at < typed.length; at++) {
    const swapped = typed.slice(0, at - 1) + typed[at] + typed[at - 1] + typed.slice(at + 1);
    if (distance(swapped, meant) === edits - 2) return 1 + countTypos(swapped, meant);
  }
  return edits;
}
