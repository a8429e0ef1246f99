/** Divides a file into the parts that a reader came for, and the parts between them. */

export interface CodePart {
  /** Line numbers, counted from 1. The part includes both. */
  readonly first: number;
  readonly last: number;
  readonly isFolded: boolean;
}

/** This many lines stay visible above and below a line of interest. */
const contextLines = 3;
/** A shorter fold would save no room. */
const minFoldLines = 4;

/** Folds the lines that are far from every one of `wanted`. Without any, nothing is folded. */
export function foldLines(lineCount: number, wanted: readonly number[]): CodePart[] {
  if (wanted.length === 0) return [{ first: 1, last: lineCount, isFolded: false }];
  const sorted = wanted.map((line) => Math.min(line, lineCount)).sort((a, b) => a - b);
  const gaps = [...sorted, undefined].map((below, index) => {
    const above = sorted[index - 1];
    return {
      first: above === undefined ? 1 : above + contextLines + 1,
      last: below === undefined ? lineCount : below - contextLines - 1,
    };
  });
  const folds = gaps.filter(({ first, last }) => last - first + 1 >= minFoldLines);

  const parts: CodePart[] = [];
  let next = 1;
  for (const fold of folds) {
    if (next < fold.first) parts.push({ first: next, last: fold.first - 1, isFolded: false });
    parts.push({ ...fold, isFolded: true });
    next = fold.last + 1;
  }
  if (next <= lineCount) parts.push({ first: next, last: lineCount, isFolded: false });
  return parts;
}
