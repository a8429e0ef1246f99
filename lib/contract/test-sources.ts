/** A position in a lab's visible bundle. Both numbers count from 1. */
export type BundlePosition = readonly [line: number, column: number];

/** The source of a lab's visible tests. The build publishes it next to their bundle. */
export interface TestSources {
  readonly files: readonly { readonly path: string; readonly text: string }[];
  /**
   * Where each range of the bundle comes from, in the bundle's order. A range ends where the next
   * one starts. `file` is an index into `files`, or -1 for other code, such as the harness.
   */
  readonly ranges: readonly (readonly [...start: BundlePosition, file: number, line: number])[];
}

/** A line of a test's source, counted from 1. */
export interface TestLine {
  readonly path: string;
  readonly line: number;
}

/** The lines of test code in a call stack, innermost first and without repeats. */
export function testLines(sources: TestSources, stack: readonly BundlePosition[]): TestLine[] {
  const lines = new Map<string, TestLine>();
  for (const [row, column] of stack) {
    const [, , file = -1, line = 0] =
      sources.ranges.findLast(([r, c]) => r < row || (r === row && c <= column)) ?? [];
    const path = sources.files[file]?.path;
    if (path !== undefined) lines.set(`${path}:${line}`, { path, line });
  }
  return [...lines.values()];
}

/** The line that declares a test. Undefined if the test's id is computed. */
export function declarationOf({ files }: TestSources, test: string): TestLine | undefined {
  for (const { path, text } of files) {
    const at = text.indexOf(JSON.stringify(test));
    if (at >= 0) return { path, line: text.slice(0, at).split("\n").length };
  }
  return undefined;
}
