/**
 * A partial solution compiles only together with the starter of its unfinished files. Those travel with the
 * student's files under a prefix, so that a saved run can be compiled again.
 */
import type { PartialSolution } from "@/lib/contract/partial-solution";
import type { SourceFiles } from "@/lib/contract/report";

const prefix = "unfinished:";

export function packPartialSolution({
  own,
  files,
}: Pick<PartialSolution, "own" | "files">): SourceFiles {
  const rename = (path: string): string => (own.includes(path) ? path : prefix + path);
  return Object.fromEntries(Object.entries(files).map(([path, text]) => [rename(path), text]));
}

/** Returns the files as the compiler needs them. */
export function unpackPartialSolution(files: SourceFiles): SourceFiles {
  const entries = Object.entries(files);
  return Object.fromEntries(entries.map(([path, text]) => [path.replace(prefix, ""), text]));
}

export const listOwnFiles = (files: SourceFiles = {}): string[] =>
  Object.keys(files).filter((path) => !path.startsWith(prefix));
