import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";

/** Each `lab/mutant` in the text of a mission.yaml. */
export const bugNamesIn = (mission: string): string[] =>
  [...mission.matchAll(/\bbug:\s+["']?([a-z0-9-]+\/[a-z0-9-]+)/g)].map(([, bug = ""]) => bug);

/**
 * Each `lab/mutant` that a mission names as its bug, with a file that names it. Every command asks this to see whether the cluster is up to
 * date, so the files are only searched, not parsed.
 */
export function missionBugs(root: string): Map<string, string> {
  const content = path.join(root, "content");
  const files = existsSync(content)
    ? readdirSync(content, { recursive: true, encoding: "utf8" })
    : [];
  const bugs = files
    .filter((file) => path.basename(file) === "mission.yaml")
    .map((file) => path.join("content", file))
    .flatMap((file) =>
      bugNamesIn(readFileSync(path.join(root, file), "utf8")).map((bug) => [bug, file] as const),
    );
  return new Map(bugs.sort());
}
