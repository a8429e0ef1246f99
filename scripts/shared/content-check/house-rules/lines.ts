/** The rules for single lines in the files of a built-in lesson or lab. */
import type { Problem } from "./lesson";

export interface Platform {
  /** The names of the files in docs/. */
  readonly guides: readonly string[];
  /** The modules that a release has offered to courses. */
  readonly releasedImports: readonly string[];
}

const sourceLink = /https:\/\/github\.com\/[^/\s]+\/[^/\s]+\/(?:blob|tree)\/([^/\s)]+)/g;
/** Matches a release tag, such as v1.34.3 or apache-curator-5.9.0, or a commit. */
const pinnedRef = /^(?:[\da-f]{40}|[a-z-]*\d+\.\d+\.\d+)$/;
const guideCitation = /(?<!\w\/)docs\/([\w.-]+\.md)/g;
const alwaysPublicImport = /^(\.\/|@reconcile\/api$|@\/labs\/world\/)/;

/** Matches an import of the project's own code. The group is its path. */
export const importStatement =
  /^(?:(?:import|export|\}) (?:[^"'`\n]* )?|.*await import\()"([@.][^"]+)"/gm;

export function findLineProblems(file: string, source: string, platform: Platform): Problem[] {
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
    (name) => platform.guides.includes(name),
    "is a guide in docs/, which the site does not serve. Give the fact here instead",
  );

  if (/^content\/.*\.mdx$/.test(file)) {
    report(
      sourceLink,
      (ref) => !pinnedRef.test(ref),
      "is a branch, so the linked code will change. Link to a release tag or a commit",
    );
  }

  // `override` copies a lesson's code into a course, where it has to work in every later release.
  if (/^content\/.*\.(tsx?|mjs)$/.test(file)) {
    report(
      importStatement,
      (name) => !alwaysPublicImport.test(name) && !platform.releasedImports.includes(name),
      "is not a public module of a release. Use another, or promise to keep it in tests/ops/released-imports.json",
    );
  }

  return problems;
}
