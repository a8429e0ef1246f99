/** The output formats of GNU diff. */
import { diffArrays } from "diff/lib/diff/array.js";

/** Lines of the first text that are replaced by lines of the second. Each side has the number of lines before them. */
interface Change {
  readonly before: { readonly at: number; readonly lines: readonly string[] };
  readonly after: { readonly at: number; readonly lines: readonly string[] };
}

/** Says whether two lines count as equal. Each has its line break. */
export type LineComparator = (a: string, b: string) => boolean;

const linesOf = (text: string): string[] => text.match(/[^\n]*\n|[^\n]+/g) ?? [];

function changesBetween(a: string[], b: string[], comparator?: LineComparator): Change[] {
  const changes: Change[] = [];
  let i = 0;
  let j = 0;
  let fromA = 0;
  let fromB = 0;
  const flushChange = () => {
    if (i === fromA && j === fromB) return;
    changes.push({
      before: { at: fromA, lines: a.slice(fromA, i) },
      after: { at: fromB, lines: b.slice(fromB, j) },
    });
  };
  for (const { added, removed, count } of diffArrays(a, b, { comparator })) {
    if (!added && !removed) flushChange();
    if (!added) i += count;
    if (!removed) j += count;
    if (!added && !removed) [fromA, fromB] = [i, j];
  }
  flushChange();
  return changes;
}

const prefixLines = (mark: string, lines: readonly string[]): string =>
  lines
    .map((line) => mark + (line.endsWith("\n") ? line : `${line}\n\\ No newline at end of file\n`))
    .join("");

const endOf = ({ at, lines }: Change["before"]): number => at + lines.length;

/** Empty if the texts are equal. */
export function normalDiff(first: string, second: string, comparator?: LineComparator): string {
  const range = (side: Change["before"]) =>
    side.lines.length > 1 ? `${side.at + 1},${endOf(side)}` : endOf(side);
  return changesBetween(linesOf(first), linesOf(second), comparator)
    .map(({ before, after }) => {
      const letter = before.lines.length === 0 ? "a" : after.lines.length === 0 ? "d" : "c";
      const middle = letter === "c" ? "---\n" : "";
      return `${range(before)}${letter}${range(after)}\n${prefixLines("< ", before.lines)}${middle}${prefixLines("> ", after.lines)}`;
    })
    .join("");
}

/** The hunks of a unified diff, without the two lines that name the files. Empty if the texts are equal. */
export function unifiedDiff(
  first: string,
  second: string,
  comparator?: LineComparator,
  context = 3,
): string {
  const lines = linesOf(first);
  const hunks: Change[][] = [];
  for (const change of changesBetween(lines, linesOf(second), comparator)) {
    const last = hunks.at(-1);
    if (last && change.before.at - endOf(last.at(-1)!.before) <= 2 * context) last.push(change);
    else hunks.push([change]);
  }
  return hunks
    .map((hunk) => {
      const head = hunk[0]!;
      const tail = hunk.at(-1)!;
      const leading = Math.min(context, head.before.at);
      const trailing = Math.min(context, lines.length - endOf(tail.before));
      const range = (side: keyof Change) => {
        const start = head[side].at - leading;
        const length = endOf(tail[side]) + trailing - start;
        return length === 1 ? start + 1 : `${length === 0 ? start : start + 1},${length}`;
      };
      let text = `@@ -${range("before")} +${range("after")} @@\n`;
      let at = head.before.at - leading;
      for (const { before, after } of hunk) {
        text += prefixLines(" ", lines.slice(at, before.at));
        text += prefixLines("-", before.lines) + prefixLines("+", after.lines);
        at = endOf(before);
      }
      return text + prefixLines(" ", lines.slice(at, at + trailing));
    })
    .join("");
}
