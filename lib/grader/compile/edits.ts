/** A text edit: the range [at, end) is replaced by `text`. */
export interface Edit {
  readonly at: number;
  readonly end: number;
  readonly text: string;
  /**
   * The syntax node that this edit opens or closes, so that insertions at one offset nest
   * correctly.
   */
  readonly nests?: { readonly side: "open" | "close"; readonly depth: number };
  /** Insert before trailing blanks and semicolons, which an erased `as T` leaves behind. */
  readonly hugs?: true;
}

/** Puts `open` before an expression, and ")" after it. */
export function wrapExpression(
  [start, end]: readonly [start: number, end: number],
  depth: number,
  open: string,
): [open: Edit, close: Edit] {
  return [
    { at: start, end: start, text: open, nests: { side: "open", depth } },
    { at: end, end, text: ")", nests: { side: "close", depth }, hugs: true },
  ];
}

/** An insertion after the nodes that end at this offset and before those that begin there. */
export function createInsertion(at: number, text: string): Edit {
  return { at, end: at, text, nests: { side: "close", depth: 0 } };
}

export interface Edited {
  readonly text: string;
  /** Maps an offset in the new text to the old text. */
  sourceOffset(offset: number): number;
}

/**
 * Orders edits at one offset: closing ones (innermost first), opening ones (outermost first), then
 * replacements.
 */
function rank({ nests }: Edit): number {
  if (!nests) return Number.POSITIVE_INFINITY;
  return nests.side === "close" ? -1 - nests.depth : nests.depth;
}

function moveBeforeBlanks(text: string, edit: Edit): Edit {
  if (!edit.hugs) return edit;
  let { at } = edit;
  while (/[\s;]/.test(text.charAt(at - 1))) at--;
  return { ...edit, at, end: at };
}

export function applyEdits(text: string, edits: readonly Edit[]): Edited {
  const sorted = edits
    .map((edit) => moveBeforeBlanks(text, edit))
    .sort((a, b) => a.at - b.at || (rank(a) === rank(b) ? 0 : rank(a) - rank(b)));
  // Each mark maps an offset in the new text (`from`) to an offset in the old text (`to`). After a
  // `fixed` mark comes an edit's own text, all of which maps to that one offset.
  const marks: { from: number; to: number; fixed: boolean }[] = [{ from: 0, to: 0, fixed: false }];
  let result = "";
  let copied = 0;
  for (const edit of sorted) {
    result += text.slice(copied, edit.at);
    marks.push({ from: result.length, to: edit.at, fixed: true });
    result += edit.text;
    copied = edit.end;
    marks.push({ from: result.length, to: copied, fixed: false });
  }
  return {
    text: result + text.slice(copied),
    sourceOffset(offset) {
      const mark = marks.findLast(({ from }) => from <= offset) ?? { from: 0, to: 0, fixed: false };
      return mark.fixed ? mark.to : mark.to + offset - mark.from;
    },
  };
}

/** Returns as many line breaks as `text` has, so that a replacement keeps later line numbers. */
export function lineBreaks(text: string): string {
  return text.replace(/[^\n\r\u2028\u2029]+/g, "");
}
