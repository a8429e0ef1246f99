import { warningAt, type ContentIssue } from "./issue";

/** Stands in texts of a new lesson or lab that are still to be written. `npm run check` lists where it is left in a lab, the content check where in a lesson. */
export const toWrite = { en: "(to be written)", zh: "（待写）" } as const;

/** Lines, from 1, that still have the mark. */
export function unwrittenLines(text: string): number[] {
  return text
    .split("\n")
    .flatMap((line, i) =>
      Object.values(toWrite).some((mark) => line.includes(mark)) ? [i + 1] : [],
    );
}

/** One warning a file: a lesson just begun has the mark in twenty places. */
export function checkWritten(file: string, text: string): ContentIssue[] {
  const lines = unwrittenLines(text);
  const mark = text.includes(toWrite.en) ? toWrite.en : toWrite.zh;
  return lines
    .slice(0, 1)
    .map((first) =>
      warningAt(
        "text-unwritten",
        file,
        first,
        `write your own words where "${mark}" stands, and remove the mark: line ${lines.join(", ")}`,
      ),
    );
}
