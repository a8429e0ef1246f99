/** The rules for single lines in the files of a built-in lesson or lab. */
import type { Problem } from "./lesson";

const sourceLink = /https:\/\/github\.com\/[^/\s]+\/[^/\s]+\/(?:blob|tree)\/([^/\s)]+)/g;
/** Matches a release tag, such as v1.34.3 or apache-curator-5.9.0, or a commit. */
const pinnedRef = /^(?:[\da-f]{40}|[a-z-]*\d+\.\d+\.\d+)$/;
const guideCitation = /(?<!\w\/)docs\/([\w.-]+\.md)/g;

/** @param guides the names of the files in docs/ */
export function findLineProblems(
  file: string,
  source: string,
  guides: readonly string[],
): Problem[] {
  // Only authors read the comments in YAML files.
  const text = file.endsWith(".yaml") ? source.replace(/^#.*/gm, "") : source;
  const problems: Problem[] = [];

  function report(pattern: RegExp, isWrong: (found: string) => boolean, advice: string): void {
    for (const { 1: found = "", index } of text.matchAll(pattern)) {
      if (!isWrong(found)) continue;

      const line = text.slice(0, index).split("\n").length;
      problems.push({ line, message: `"${found}" ${advice}` });
    }
  }

  report(
    guideCitation,
    (name) => guides.includes(name),
    "is a guide in docs/, which the site does not serve. Give the fact here instead",
  );

  if (/^content\/.*\.mdx$/.test(file)) {
    report(
      sourceLink,
      (ref) => !pinnedRef.test(ref),
      "is a branch, so the linked code will change. Link to a release tag or a commit",
    );
  }

  return problems;
}
