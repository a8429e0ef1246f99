/** A scratch test is a student's own copy of a visible test. It runs only in a browser, and is never graded. */
import type { SourceFiles } from "./report";
import { type TestSources, withoutRanges } from "./test-sources";
import type { Text } from "./text";

/** If a run has this file, the function in it replaces that of the one test that runs. */
export const scratchFile = "scratch.test.ts";

export const hasScratch = (files: SourceFiles): boolean => Object.hasOwn(files, scratchFile);

/**
 * Copies a test's function. It gets the helpers and data around it as arguments, so that it works
 * outside its file. Undefined if the test has no function of its own.
 * @param comment the comment at the top
 */
export function copyTest(
  { files, bodies }: TestSources,
  test: string,
  language: keyof Text,
  comment: string,
): string | undefined {
  const body = bodies?.[test];
  const file = files.find(({ path }) => path === body?.path);
  if (!body || !file) return undefined;

  const [start, end] = body.range;
  const cuts = [[0, start] as const, ...body.cuts[language]];
  const code = withoutRanges(file.text.slice(0, end), cuts);
  const parameter = body.names.length > 0 ? `{ ${body.names.join(", ")} }` : "";
  return [
    `// ${comment}`,
    // The editor does not know the types of the tests' helpers.
    "// @ts-nocheck",
    `export default function scratch(${parameter}) {`,
    `  return ${code};`,
    "}",
    "",
  ].join("\n");
}
