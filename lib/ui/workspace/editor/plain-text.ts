/** Offset of a line and column (both from 1) in a text; past the end of the line or text, that end. */
export function offsetOf(text: string, line: number, column: number): number {
  const lines = text.split("\n");
  const row = Math.min(Math.max(line, 1), lines.length) - 1;
  const before = lines.slice(0, row).reduce((sum, each) => sum + each.length + 1, 0);
  return before + Math.min(Math.max(column, 1) - 1, lines[row]?.length ?? 0);
}

/** Line and column (both from 1) of an offset in a text. */
export function positionOf(text: string, offset: number): { line: number; column: number } {
  const lines = text.slice(0, offset).split("\n");
  return { line: lines.length, column: (lines.at(-1)?.length ?? 0) + 1 };
}

/** A text with the cursor or selection that belongs to it. */
export interface Edited {
  readonly text: string;
  readonly start: number;
  readonly end: number;
}

const indentUnit = "  ";

/** What the Tab key does to a text: indents at the cursor, or shifts the selected lines right (left with `back`). */
export function indent(text: string, start: number, end: number, back: boolean): Edited {
  if (start === end && !back) {
    return {
      text: text.slice(0, start) + indentUnit + text.slice(end),
      start: start + indentUnit.length,
      end: start + indentUnit.length,
    };
  }
  return shift(text, start, end, back);
}

/** Indents a line that Enter has just begun at `cursor` as deep as the line above it. */
export function continueIndent(text: string, cursor: number): Edited {
  const lineAbove = text.slice(0, cursor).split("\n").at(-2) ?? "";
  const margin = /^[ \t]*/.exec(lineAbove)?.[0] ?? "";
  const end = cursor + margin.length;
  return { text: text.slice(0, cursor) + margin + text.slice(cursor), start: end, end };
}

/** Shifts each selected line, or the cursor's, right (left with `back`). */
export function shift(text: string, start: number, end: number, back: boolean): Edited {
  return changeLines(text, start, end, (lines) =>
    lines.map((line) =>
      back ? line.replace(/^ {1,2}/, "") : line === "" ? line : indentUnit + line,
    ),
  );
}

/** Makes the selected lines comments, or code again where all of them are comments. */
export function toggleComment(text: string, start: number, end: number): Edited {
  return changeLines(text, start, end, (lines) => {
    const nonBlankLines = lines.filter((line) => line.trim() !== "");
    if (nonBlankLines.every((line) => /^\s*\/\//.test(line)))
      return lines.map((line) => line.replace(/^(\s*)\/\/ ?/, "$1"));
    const margin = Math.min(...nonBlankLines.map((line) => line.length - line.trimStart().length));
    return lines.map((line) =>
      line.trim() === "" ? line : `${line.slice(0, margin)}// ${line.slice(margin)}`,
    );
  });
}

/** Changes the lines that the selection touches, and keeps the same words selected. */
function changeLines(
  text: string,
  start: number,
  end: number,
  change: (lines: string[]) => string[],
): Edited {
  const from = text.lastIndexOf("\n", start - 1) + 1;
  // A selection that ends before a line's first letter leaves that line out.
  const lineEnd = text.indexOf("\n", end > start && text[end - 1] === "\n" ? end - 1 : end);
  const to = lineEnd < 0 ? text.length : lineEnd;
  const before = text.slice(from, to);
  const lines = before.split("\n");
  const changed = change(lines);
  const block = changed.join("\n");
  const firstLineGrowth = (changed[0]?.length ?? 0) - (lines[0]?.length ?? 0);
  const newStart = Math.max(from, start + firstLineGrowth);
  return {
    text: text.slice(0, from) + block + text.slice(to),
    start: newStart,
    end: Math.max(newStart, from + block.length - (to - end)),
  };
}
