import { diffLines } from "diff";
import * as z from "zod";
import type { SourceFiles } from "@/lib/contract/report";
import type { SourceChange } from "@/lib/contract/source-changes";

/** A list of changes, as an author writes it. */
export const changesSchema = z
  .array(z.strictObject({ file: z.string(), from: z.string().min(1), to: z.string() }))
  .min(1);

/** The lines from `start` up to `end`, and the lines that replace them. */
interface Hunk {
  readonly start: number;
  readonly end: number;
  readonly added: readonly string[];
}

/** The changes that turn the reference's files into the edited ones. */
export function changesBetween(reference: SourceFiles, edited: SourceFiles): SourceChange[] {
  return Object.entries(edited).flatMap(([file, after]) => {
    const lines = linesOf(reference[file] ?? "");

    return hunksBetween(lines.join(""), after).map((hunk) => {
      const replacement = uniqueReplacement(lines, hunk);
      lines.splice(hunk.start, hunk.end - hunk.start, ...hunk.added);
      return { file, ...replacement };
    });
  });
}

/** Each line keeps its line break. */
const linesOf = (text: string): string[] => text.match(/[^\n]*\n|[^\n]+/g) ?? [];

const hasComment = (line: string): boolean => /^\s*(?:\/\/|\/?\*)|\s\/\/ /.test(line);

const endsInBlankLine = (text: string): boolean => /(?:^|\n)\n$/.test(text);

/** A hunk's position counts the lines that the hunks before it have added and removed. */
function hunksBetween(before: string, after: string): Hunk[] {
  const hunks: Hunk[] = [];
  let line = 0;
  let isInHunk = false;

  for (const { added, removed, value, count } of diffLines(before, after)) {
    if (added || removed) {
      const hunk = (isInHunk ? hunks.pop() : undefined) ?? { start: line, end: line, added: [] };
      hunks.push(added ? { ...hunk, added: linesOf(value) } : { ...hunk, end: hunk.end + count });
    }

    isInHunk = added || removed;
    if (!removed) line += count;
  }

  return hunks;
}

/** Adds neighboring lines to a hunk until its `from` is unique. It avoids comments, because they get reworded. */
function uniqueReplacement(lines: readonly string[], hunk: Hunk): Omit<SourceChange, "file"> {
  const text = lines.join("");
  const isUnique = (from: string): boolean =>
    from.trim() !== "" && text.indexOf(from) === text.lastIndexOf(from);
  let withComment: Omit<SourceChange, "file"> | undefined;

  for (let extra = 0; extra <= (withComment ? 4 : lines.length); extra++) {
    for (let above = Math.min(extra, hunk.start); above >= 0; above--) {
      const before = lines.slice(hunk.start - above, hunk.start);
      const after = lines.slice(hunk.end, hunk.end + extra - above);
      const from = [...before, ...lines.slice(hunk.start, hunk.end), ...after].join("");
      const to = [...before, ...hunk.added, ...after].join("");
      // In YAML, a text that ends in a blank line would also take the blank line after its entry.
      if (endsInBlankLine(from) || endsInBlankLine(to)) continue;

      const found = [withoutIndentation(from, to), { from, to }].find((one) => isUnique(one.from));

      if (found && ![...before, ...after].some(hasComment)) return found;
      withComment ??= found;
    }
  }

  const replaced = lines.toSpliced(hunk.start, hunk.end - hunk.start, ...hunk.added);
  return withComment ?? { from: text, to: replaced.join("") };
}

/** Shortens the replacement of one line by another, so that each fits on its field's line. */
function withoutIndentation(from: string, to: string): Omit<SourceChange, "file"> {
  const [, indentation, fromCode] = /^( *)(\S.*)\n$/.exec(from) ?? [];
  const [, sameIndentation, toCode] = /^( *)(\S.*)\n$/.exec(to) ?? [];
  const canShorten = fromCode && toCode && indentation === sameIndentation;

  return canShorten ? { from: fromCode, to: toCode } : { from, to };
}
