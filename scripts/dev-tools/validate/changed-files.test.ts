import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { findChanges } from "./changed-files";

function createRepository() {
  const root = mkdtempSync(path.join(tmpdir(), "reconcile-changed-"));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  const settings = ["user.name=A", "user.email=a@example.org", "commit.gpgsign=false"];
  const git = (...args: string[]) =>
    execFileSync("git", [...settings.flatMap((one) => ["-c", one]), ...args], {
      cwd: root,
      stdio: "ignore",
    });
  const write = (file: string, text = file) => writeFileSync(path.join(root, file), text);
  function commit(...files: string[]) {
    for (const file of files) write(file);
    git("add", ".");
    git("commit", "-m", "Add files");
  }
  git("init", "--initial-branch=main");
  commit("package.json");
  return { root, git, write, commit };
}

test("finds committed, edited, deleted, renamed and untracked files, but no ignored ones", () => {
  const { root, git, write, commit } = createRepository();
  write(".gitignore", "ignored");
  commit("edited", "deleted", "old-name", "same");
  commit("committed");
  write("edited", "new text");
  rmSync(path.join(root, "deleted"));
  git("mv", "old-name", "new-name");
  write("新 file");
  write("ignored");
  const expected = ["committed", "deleted", "edited", "new-name", "old-name", "新 file"];
  expect(findChanges(root, "HEAD~").files).toEqual(expected);
});

test("compares by default with the last commit shared with origin/main, or main, or else HEAD", () => {
  const { root, git, commit } = createRepository();
  git("branch", "start");
  commit("unpushed");
  git("branch", "feature");
  commit("later-on-main");
  git("switch", "feature");
  commit("own");
  expect(findChanges(root).files).toEqual(["own"]);

  git("update-ref", "refs/remotes/origin/main", "start");
  expect(findChanges(root)).toEqual({
    base: expect.stringContaining("the last commit shared with origin/main"),
    files: ["own", "unpushed"],
  });

  git("update-ref", "-d", "refs/remotes/origin/main");
  git("branch", "-D", "main");
  expect(findChanges(root)).toEqual({ base: expect.stringContaining("(HEAD)"), files: [] });
});

test.each(["mian", "", "package.json", "--all", "HEAD..HEAD"])(
  'refuses the commit "%s"',
  (commit) => {
    expect(() => findChanges(createRepository().root, commit)).toThrow(
      `Git knows no commit "${commit}".`,
    );
  },
);

test("refuses a folder that git does not track", () => {
  const { root } = createRepository();
  const copy = path.join(root, "copy");
  mkdirSync(copy);
  expect(() => findChanges(copy)).toThrow("--changed needs a git checkout");
  rmSync(path.join(root, ".git"), { recursive: true });
  expect(() => findChanges(root)).toThrow("--changed needs a git checkout");
});

test("says so when git is not installed", () => {
  const { root } = createRepository();
  vi.stubEnv("PATH", root);
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(() => findChanges(root)).toThrow(/could not run git \(.*ENOENT\)\. Install git/);
});
