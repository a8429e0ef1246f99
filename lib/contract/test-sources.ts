import type { Text } from "./text";

/** A position in a lab's visible bundle. Both numbers count from 1. */
export type BundlePosition = readonly [line: number, column: number];

/** A range of a file's text to leave out. The end is exclusive. */
export type OmittedRange = readonly [start: number, end: number];

export interface TestFile {
  readonly path: string;
  readonly text: string;
  /** The ranges that are hidden from a reader of each language, ordered by start. Cuts may overlap. */
  readonly cuts: Readonly<Record<keyof Text, readonly OmittedRange[]>>;
}

/** The source of a lab's visible tests. The build publishes it next to their bundle. */
export interface TestSources {
  readonly files: readonly TestFile[];
  /**
   * Where each range of the bundle comes from, in the bundle's order. A range ends where the next
   * one starts. `file` is an index into `files`, or -1 for other code, such as the harness.
   */
  readonly ranges: readonly (readonly [...start: BundlePosition, file: number, line: number])[];
  /** The line that declares each test, for files that do not spell out their tests' ids. */
  readonly declarations?: Readonly<Record<string, TestLine>>;
  /** The function of each test that can be copied, by the test's id. */
  readonly bodies?: Readonly<Record<string, TestBody>>;
}

/** A test's function. Its `cuts` leave code that still runs. */
export interface TestBody extends Pick<TestFile, "path" | "cuts"> {
  readonly range: readonly [start: number, end: number];
  /** The variables around it that it uses. */
  readonly names: readonly string[];
}

/** A line of a test's source, counted from 1. */
export interface TestLine {
  readonly path: string;
  readonly line: number;
}

/** The lines of test code in a call stack, innermost first and without repeats. */
export function testLines(
  sources: Pick<TestSources, "ranges"> & { readonly files: readonly Pick<TestFile, "path">[] },
  stack: readonly BundlePosition[],
): TestLine[] {
  const lines = new Map<string, TestLine>();
  for (const [row, column] of stack) {
    const [, , file = -1, line = 0] =
      sources.ranges.findLast(([r, c]) => r < row || (r === row && c <= column)) ?? [];
    const path = sources.files[file]?.path;
    if (path !== undefined) lines.set(`${path}:${line}`, { path, line });
  }
  return [...lines.values()];
}

/** The innermost line of test code in a stack trace of V8. */
export function findTestLine(sources: TestSources, stack: string): TestLine | undefined {
  for (const [, line, column] of stack.matchAll(/harness\.js:(\d+):(\d+)/g)) {
    const [found] = testLines(sources, [[Number(line), Number(column)]]);
    if (found) return found;
  }
  return undefined;
}

/** The line that declares a test. Undefined if the test's id is computed. */
export function declarationOf(
  { files, declarations }: TestSources,
  test: string,
): TestLine | undefined {
  if (declarations) return declarations[test];
  for (const { path, text } of files) {
    const at = text.indexOf(JSON.stringify(test));
    if (at >= 0) return { path, line: text.slice(0, at).split("\n").length };
  }
  return undefined;
}

/** A row of a file as a reader sees it. Where a cut has removed line breaks, it joins the lines from `line` to `lastLine`. */
export interface TestRow {
  readonly text: string;
  readonly line: number;
  readonly lastLine: number;
}

/** A file with its texts in one language. Each line of the file belongs to exactly one row. */
export function rowsIn({ text, cuts }: TestFile, language: keyof Text): TestRow[] {
  const rows: TestRow[] = [];
  let row = { text: "", line: 1, lastLine: 1 };
  let position = 0;
  for (const [start, end] of [...cuts[language], [text.length, text.length] as const]) {
    const [rest = "", ...lines] = text.slice(position, Math.max(position, start)).split("\n");
    row.text += rest;
    for (const next of lines) {
      rows.push(row);
      row = { text: next, line: row.lastLine + 1, lastLine: row.lastLine + 1 };
    }
    row.lastLine += text.slice(Math.max(position, start), end).split("\n").length - 1;
    position = Math.max(position, end);
  }
  return [...rows, row];
}

/** @param cuts ordered by start */
export function withoutRanges(text: string, cuts: readonly OmittedRange[]): string {
  let kept = "";
  let position = 0;
  for (const [start, end] of cuts) {
    kept += text.slice(position, Math.max(position, start));
    position = Math.max(position, end);
  }
  return kept + text.slice(position);
}
