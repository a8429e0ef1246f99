/** Changes parts of a text, and leaves the rest as it was typed. */

export interface Span {
  readonly start: number;
  readonly end: number;
}

export interface Edit extends Span {
  readonly text: string;
}

interface Positioned {
  readonly position?: { start: { offset?: number }; end: { offset?: number } } | undefined;
}

export function spanOf({ position }: Positioned): Span {
  return { start: position?.start.offset ?? 0, end: position?.end.offset ?? 0 };
}

/** An edit inside an earlier one is ignored. */
export function applyEdits(source: string, edits: readonly Edit[], span?: Span): string {
  let result = "";
  let copied = span?.start ?? 0;
  for (const { start, end, text } of edits.toSorted((a, b) => a.start - b.start)) {
    if (start < copied) continue;
    result += source.slice(copied, start) + text;
    copied = end;
  }
  return result + source.slice(copied, span?.end);
}

/** Removes a span. A block takes the blank lines below it along. */
export function createRemoval(source: string, { start, end }: Span): Edit {
  const isBlock = start === 0 || source.endsWith("\n\n", start);
  const blankLines = isBlock ? /^\n{2,}|^\n$/.exec(source.slice(end, end + 20)) : null;
  return { start, end: end + (blankLines?.[0].length ?? 0), text: "" };
}

/** A line ending, and what a new line needs to be in the same list or quote as the offset. */
export function lineBreakAt(source: string, offset: number): string {
  const before = source.slice(source.lastIndexOf("\n", offset - 1) + 1, offset);
  const markers = /^(?:[ \t>]|[-*+] |\d+[.)] )*/.exec(before)![0];
  return `\n${markers.replace(/[^\s>]/g, " ")}`;
}

export const lineAt = (source: string, offset: number): number =>
  source.slice(0, offset).split("\n").length;
