import { diffLines } from "diff";

/**
 * Maps a line of a converted text to the note's line that it came from. Included lines map to their
 * directive. The texts are compared only when the first line is asked for.
 */
export function originalLines(original: string, converted: string): (line: number) => number {
  let origins: number[] | undefined;
  function compare(): number[] {
    const lineNumbers: number[] = [];
    let nextOriginalLine = 1;
    let removedCount = 0;
    const changes = diffLines(original, converted, { stripTrailingCr: true, maxEditLength: 5000 });
    for (const { added, removed: isRemoved, count } of changes ?? []) {
      // Only one of the texts has front matter, so the first change is aligned at its end.
      const offset = lineNumbers.length === 0 ? removedCount - count : 0;
      const offsetInRemoved = (at: number) => Math.max(Math.min(at + offset, removedCount - 1), 0);
      for (let at = 0; at < count && !isRemoved; at++) {
        lineNumbers.push(
          added ? nextOriginalLine - removedCount + offsetInRemoved(at) : nextOriginalLine + at,
        );
      }
      if (!added) nextOriginalLine += count;
      removedCount = isRemoved ? count : 0;
    }
    return lineNumbers;
  }
  return (line) => (origins ??= compare())[line - 1] ?? line;
}
