import { diffArrays } from "diff";

export interface DiffLine {
  readonly kind: "same" | "expected" | "actual";
  readonly text: string;
}

export type DiffRow = DiffLine | { readonly kind: "fold"; readonly count: number };

/** Equal lines that stay in view on each side of a difference. */
const context = 2;

/** Puts before each line what else must be equal for it to match, and a line break. */
type Identify = (lines: string[]) => string[];

/** A line of a printed value matches only under the same keys, so one key's value is never paired with another's. */
export function underKeys(lines: string[]): string[] {
  const parents: string[] = [];
  return lines.map((line) => {
    const depth = line.length - line.trimStart().length;
    // A closing bracket belongs to the value that it closes.
    parents.length = /^\s*[\]}]/.test(line) ? depth + 1 : depth;
    const identity = `${parents.join("")}\n${line}`;
    parents[depth] = /: .*[[{]$/.test(line) ? line : "";
    return identity;
  });
}

/** Compares two texts line by line, and returns runs of lines that have the same kind. */
export function lineDiff(
  expected: string,
  actual: string,
  identify: Identify = (lines) => lines,
): DiffLine[][] {
  const [before, after] = [expected, actual].map((text) => identify(text.split("\n")));
  return diffArrays(before!, after!).map(({ value, added, removed }) =>
    value.map((identity) => ({
      kind: removed ? "expected" : added ? "actual" : "same",
      text: identity.slice(identity.indexOf("\n") + 1),
    })),
  );
}

/** The same comparison, with long runs of equal lines folded. */
export function foldedLineDiff(
  expected: string,
  actual: string,
  identify?: Identify,
): readonly DiffRow[] {
  return lineDiff(expected, actual, identify).flatMap((run, index, runs) =>
    run[0]?.kind === "same" ? fold(run, index > 0, index < runs.length - 1) : run,
  );
}

/** Hides the middle of a long run of equal lines, and keeps the lines next to a difference. */
function fold(rows: DiffRow[], before: boolean, after: boolean): DiffRow[] {
  const head = before ? context : 0;
  const tail = after ? context : 0;
  const hidden = rows.length - head - tail;
  if (hidden < 3) return rows;
  return [
    ...rows.slice(0, head),
    { kind: "fold", count: hidden },
    ...rows.slice(rows.length - tail),
  ];
}

/** The index of the row that has a line of the second text. Lines count from 1. */
export function findRow(rows: readonly DiffRow[], line: number): number {
  let reached = 0;
  return rows.findIndex((row) => {
    reached += row.kind === "fold" ? row.count : Number(row.kind !== "expected");
    return reached >= line;
  });
}
