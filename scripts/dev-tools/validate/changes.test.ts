import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { cleanCommit, readChanges, recordFullRun } from "./changes";

let root: string;
const write = (file: string) => writeFileSync(path.join(root, file), file);
const git = (...args: string[]) =>
  execFileSync("git", ["-c", "user.name=a", "-c", "user.email=a@example.org", ...args], {
    cwd: root,
    encoding: "utf8",
  }).trim();

function commit(file: string): string {
  write(file);
  git("add", ".");
  git("commit", "--no-gpg-sign", "-m", file);
  return git("rev-parse", "HEAD");
}

beforeEach(() => {
  root = mkdtempSync(path.join(tmpdir(), "changes "));
  mkdirSync(path.join(root, ".ci"));
  git("init", "-q");
});
afterEach(() => rmSync(root, { recursive: true }));

test("the changes are those of all commits since the last full run, and of the working tree", () => {
  recordFullRun(root, commit("proven"));
  commit("first");
  commit("第二");
  write("new");
  expect(readChanges(root, "").files).toEqual([".ci/last-full-run", "first", "第二", "new"]);
});

test("the changes are unknown if the clone lacks that commit", () => {
  commit("only");
  recordFullRun(root, "1".repeat(40));
  expect(readChanges(root, "").files).toBeUndefined();
  expect(readChanges(root, "HEAD").files).toEqual([".ci/last-full-run"]);
});

test("a full run proves a commit only if nothing else differs from it", () => {
  const head = commit("proven");
  recordFullRun(root, head);
  expect(cleanCommit(root)).toBe(head);
  write("new");
  expect(cleanCommit(root)).toBeUndefined();
});
