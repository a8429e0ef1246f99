import { diffArrays } from "diff";

const linesOf = (text: string): string[] => text.split("\n").map((line) => line.trim());

/**
 * The numbers of the lines that `after` has and `before` lacks, whatever their indentation.
 * @param maxEditLength limits the work. If more lines differ, all of them count as added.
 */
export function addedLines(before: string, after: string, maxEditLength = Infinity): Set<number> {
  const lines = linesOf(after);
  const parts = diffArrays(linesOf(before), lines, { maxEditLength });
  if (!parts) return new Set(lines.map((_, index) => index + 1));

  const added = new Set<number>();
  let line = 1;
  for (const part of parts) {
    if (part.removed) continue;
    for (const end = line + part.count; line < end; line++) if (part.added) added.add(line);
  }
  return added;
}
