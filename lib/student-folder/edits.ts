/** Compares and combines two texts that were both written from one base. */
import { diffArrays } from "diff";
import { diff3Merge } from "node-diff3";

/** The indexes of the lines of `text` that `other` lacks. */
function listMissingLines(text: string, other: string): number[] {
  const missing: number[] = [];
  let index = 0;
  for (const { value, added, removed } of diffArrays(text.split("\n"), other.split("\n"))) {
    if (added) continue;
    if (removed) missing.push(...value.map((_, offset) => index + offset));
    index += value.length;
  }
  return missing;
}

/** Whether `text` has every line that `edited` added to `base`, and none that it removed. */
export function hasEdits(text: string, base: string, edited: string): boolean {
  const lost = new Set(listMissingLines(edited, text));
  const removed = new Set(listMissingLines(base, text));
  return (
    listMissingLines(edited, base).every((line) => !lost.has(line)) &&
    listMissingLines(base, edited).every((line) => removed.has(line))
  );
}

/** Returns a text with the edits of both, or undefined if they changed the same lines. */
export function mergeEdits(one: string, base: string, other: string): string | undefined {
  const regions = diff3Merge(one.split("\n"), base.split("\n"), other.split("\n"));
  if (regions.some(({ conflict }) => conflict)) return undefined;
  return regions.flatMap(({ ok = [] }) => ok).join("\n");
}
