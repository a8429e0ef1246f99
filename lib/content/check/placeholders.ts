import type { Text } from "@/lib/contract/text";
import { warningAt, type ContentIssue } from "../issues/issue";

/** Marks placeholder text in a new mission, or in an example of a lesson or lab. `npm run check` reports it in labs, and the content check in lessons. */
export const toWrite = { en: "(to be written)", zh: "（待写）" } as const;

/** The title of a new mission, until its author writes one. */
export function placeholderTitle(id: string): Text {
  return { en: `${toWrite.en} ${id}`, zh: `${toWrite.zh}${id}` };
}

/** Lines, from 1, that still have the mark. */
export function findPlaceholderLines(text: string): number[] {
  return text
    .split("\n")
    .flatMap((line, i) =>
      Object.values(toWrite).some((mark) => line.includes(mark)) ? [i + 1] : [],
    );
}

/** One warning per file, because the example of a lesson has about twenty placeholders. */
export function checkPlaceholders(file: string, text: string): ContentIssue[] {
  const lines = findPlaceholderLines(text);
  const mark = text.includes(toWrite.en) ? toWrite.en : toWrite.zh;
  return lines
    .slice(0, 1)
    .map((first) =>
      warningAt(
        "text-unwritten",
        file,
        first,
        `replace the placeholder text and remove "${mark}" on line ${lines.join(", ")}`,
      ),
    );
}
