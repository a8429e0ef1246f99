import { diffArrays } from "diff";

/** An edit that replaces the old text between the offsets `from` and `to` with `text`. */
export interface Change {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

/** Texts that differ in more lines than this count as one change: to compare them closely would hold up typing. */
const maxDiffLines = 500;

/**
 * Returns the edits that turn one text into the other, in order. They are kept small, so that an
 * editor that applies them keeps its cursor and its undo history.
 */
export function changesBetween(before: string, after: string): Change[] {
  if (before === after) return [];
  const parts = diffArrays(splitLines(before), splitLines(after), { maxEditLength: maxDiffLines });
  if (!parts) return trimReplacement(0, before, after);
  const changes: Change[] = [];
  let at = 0;
  parts.forEach((part, index) => {
    // What was added after something was removed has been dealt with as its replacement.
    if (part.added && parts[index - 1]?.removed) return;
    const next = parts[index + 1];
    if (part.added) changes.push({ from: at, to: at, text: part.value.join("") });
    if (part.removed) changes.push(...replaceLines(at, part.value, next?.added ? next.value : []));
    if (!part.added) at += part.value.join("").length;
  });
  return changes;
}

/** Where an offset of the old text is in the new one. */
export function movedBy(changes: readonly Change[], offset: number): number {
  let moved = offset;
  for (const { from, to, text } of changes) {
    if (offset < from || (offset === from && to > from)) break;
    moved +=
      offset >= to
        ? text.length - (to - from)
        : Math.min(text.length, offset - from) - (offset - from);
  }
  return moved;
}

/** Combines the changes that two texts have made to `base`. Returns undefined if any of them touch. */
export function mergeChanges(base: string, one: string, other: string): string | undefined {
  const changes = [...changesBetween(base, one), ...changesBetween(base, other)];
  changes.sort((a, b) => a.from - b.from);
  const touch = changes.some(({ from }, index) => from <= (changes[index - 1]?.to ?? -1));
  if (touch) return undefined;
  return changes.reduceRight(
    (merged, { from, to, text }) => merged.slice(0, from) + text + merged.slice(to),
    base,
  );
}

/** Splits a text into lines that keep their line endings. */
function splitLines(text: string): string[] {
  return text.match(/[^\n]*\n|[^\n]+$/g) ?? [];
}

/** Replaces line by line if the number of lines is unchanged, and otherwise as one block. */
function replaceLines(at: number, old: readonly string[], lines: readonly string[]): Change[] {
  if (old.length !== lines.length) return trimReplacement(at, old.join(""), lines.join(""));
  let from = at;
  return old.flatMap((line, index) => {
    const change = trimReplacement(from, line, lines[index] ?? "");
    from += line.length;
    return change;
  });
}

/** Returns the replacement of `old` by `text`, without their common prefix and suffix. */
function trimReplacement(at: number, old: string, text: string): Change[] {
  if (old === text) return [];
  const shorter = Math.min(old.length, text.length);
  let start = 0;
  while (start < shorter && old[start] === text[start]) start += 1;
  let end = 0;
  while (end < shorter - start && old[old.length - 1 - end] === text[text.length - 1 - end])
    end += 1;
  return [
    { from: at + start, to: at + old.length - end, text: text.slice(start, text.length - end) },
  ];
}
