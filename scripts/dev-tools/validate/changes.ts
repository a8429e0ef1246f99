import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";

/** This file holds the last commit that passed `npm test -- --all`. */
export const fullRunRecord = ".ci/last-full-run";

export interface Changes {
  /** The commit to compare with. */
  readonly since: string;
  /** The files that differ from it, committed or not. Undefined if Git cannot tell, as in a shallow clone. */
  readonly files: readonly string[] | undefined;
  /** This number follows from the current commit, and selects its share of the deep proofs. */
  readonly turn: number;
}

function git(root: string, ...args: string[]): string | undefined {
  const { status, stdout } = spawnSync("git", args, {
    cwd: root,
    encoding: "utf8",
    maxBuffer: 64 << 20,
  });
  return status === 0 ? stdout.trim() : undefined;
}

/** @param lastFullRun a commit that replaces the recorded one */
export function readChanges(root: string, lastFullRun = process.env.LAST_FULL_RUN): Changes {
  const since = lastFullRun || readFileSync(path.join(root, fullRunRecord), "utf8").trim();
  const changed = git(root, "diff", "-z", "--name-only", "--no-renames", since, "--");
  const added = git(root, "ls-files", "-z", "--others", "--exclude-standard") ?? "";
  return {
    since,
    files: changed === undefined ? undefined : `${changed}\0${added}`.split("\0").filter(Boolean),
    turn: Number.parseInt(git(root, "rev-parse", "HEAD")?.slice(0, 8) ?? "0", 16),
  };
}

/** The current commit, if the working tree is exactly that commit. */
export function cleanCommit(root: string): string | undefined {
  const others = git(root, "status", "--porcelain", "--", ".", `:!${fullRunRecord}`);
  return others === "" ? git(root, "rev-parse", "HEAD") : undefined;
}

export function recordFullRun(root: string, commit: string): void {
  writeFileSync(path.join(root, fullRunRecord), `${commit}\n`);
}
