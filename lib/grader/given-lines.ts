/** Decides which lines of a student's files are given code. No failure points at those. */
import { isPlaceholder } from "../contract/placeholder";
import type { SourceFiles } from "../contract/report";
import { addedLines } from "./added-lines";
import { extractGivenCode } from "./given-code";

/** A diff's time grows with the square of its edits, and students choose its input. */
const maxEditLength = 1000;

/** The numbers of the lines that still have the starter's given code. */
export function listGivenLines(starter: SourceFiles, file: string, text: string): number[] {
  const given = extractGivenCode(starter, file);
  if (given === undefined) return [];

  const added = addedLines(given, text, maxEditLength);
  return text
    .split("\n")
    .flatMap((line, index) => (added.has(index + 1) || isPlaceholder(line) ? [] : [index + 1]));
}

/** The given lines of each file, by its path. */
export function mapGivenLines(starter: SourceFiles, files: SourceFiles): Record<string, number[]> {
  return Object.fromEntries(
    Object.entries(files).map(([file, text]) => [file, listGivenLines(starter, file, text)]),
  );
}

/** Adds to each compiled module the given lines of its file. */
export function withGivenLines<Module extends { readonly path: string }>(
  modules: readonly Module[],
  starter: SourceFiles,
  files: SourceFiles,
): (Module & { readonly givenLines: readonly number[] })[] {
  return modules.map((module) => ({
    ...module,
    givenLines: listGivenLines(starter, module.path, files[module.path] ?? ""),
  }));
}
