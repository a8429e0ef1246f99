/** Asks git which files `npm test -- --changed` has to consider. */
import { spawnSync, type SpawnSyncReturns } from "node:child_process";
import { UsageError } from "./options";

export interface Changes {
  /** Names the commit for the reader. */
  readonly base: string;
  /** A deleted file is included, and a renamed one has both of its paths here. */
  readonly files: readonly string[];
}

interface Base {
  readonly hash: string;
  readonly description: string;
}

const mainBranches = ["origin/main", "main"];

/**
 * Compares the working tree, with its untracked files, to a commit.
 *
 * @param commit by default, the last one that this branch shares with main
 * @throws UsageError if git is missing, or knows neither the folder nor the commit
 */
export function findChanges(root: string, commit?: string): Changes {
  // This also fails for a copy of the sources that lies inside another repository.
  readGit(root, "ls-files", "--error-unmatch", "package.json");
  const { hash, description } =
    commit === undefined ? findDefaultBase(root) : resolveCommit(root, commit);
  const tracked = readGit(
    root,
    "diff",
    "--name-only",
    "--no-renames",
    "--relative",
    "-z",
    hash,
    "--",
  );
  const untracked = readGit(root, "ls-files", "--others", "--exclude-standard", "-z");
  const files = new Set(`${tracked}${untracked}`.split("\0").filter(Boolean));
  return { base: `${hash.slice(0, 9)} (${description})`, files: [...files].sort() };
}

function findDefaultBase(root: string): Base {
  for (const branch of mainBranches) {
    const { status, stdout } = runGit(root, "merge-base", "HEAD", branch);
    if (status === 0)
      return { hash: stdout.trim(), description: `the last commit shared with ${branch}` };
  }
  return resolveCommit(root, "HEAD");
}

function resolveCommit(root: string, commit: string): Base {
  const { status, stdout } = runGit(root, "rev-parse", "--verify", `${commit}^{commit}`);
  if (status === 0) return { hash: stdout.trim(), description: commit };
  throw new UsageError(
    `Git knows no commit "${commit}". Give --changed a branch, a tag or a hash, and fetch it first if this clone lacks it. Slices and parts go before --changed.`,
  );
}

function readGit(root: string, ...args: string[]): string {
  const { status, stdout, stderr } = runGit(root, ...args);
  if (status === 0) return stdout;
  throw new UsageError(
    `--changed needs a git checkout, and git could not read ${root} as one. Name the slices yourself, or clone the repository.\n${stderr.trim()}`,
  );
}

function runGit(root: string, ...args: string[]): SpawnSyncReturns<string> {
  const result = spawnSync("git", args, { cwd: root, encoding: "utf8", maxBuffer: Infinity });
  if (!result.error) return result;
  throw new UsageError(
    `--changed could not run git (${result.error.message}). Install git, or name the slices yourself.`,
  );
}
