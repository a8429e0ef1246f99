import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { keepOutOfGit, literally } from "./keep-out-of-git";

let top: string;
beforeEach(() => void (top = mkdtempSync(path.join(tmpdir(), "reconcile git "))));
afterEach(() => rmSync(top, { recursive: true, force: true }));

const git = (...args: string[]) => execFileSync("git", args, { cwd: top, encoding: "utf8" });
const pickedUp = () => git("ls-files", "--others", "--exclude-standard").trim().split("\n");

function write(name: string, text = ""): string {
  const file = path.join(top, name);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, text);
  return file;
}

function backUpAs(name: string): Promise<void> {
  const { dir, base } = path.parse(write(name));
  return keepOutOfGit(dir, { [base]: literally(base) });
}

const names = ["monday", "safe [1]/周一 备份.gz", "#1", "!now", "-x", ":(top)y", "m*", "end "];

it("hides a file of any name in a repository, and no other, without editing .gitignore", async () => {
  git("init", "--quiet");
  write("mine");
  write("notes/monday");

  for (const name of names) await backUpAs(name);

  expect(pickedUp()).toEqual(["mine", "notes/monday"]);
});

it("hides it in a course that becomes a repository later, with one rule however often it is written", async () => {
  const list = write(".gitignore", "*.backup");
  write("content/course.yaml");

  for (const name of [...names, "monday", "old.backup"]) await backUpAs(name);

  git("init", "--quiet");
  expect(pickedUp()).toEqual([".gitignore", "content/course.yaml"]);
  expect(readFileSync(list, "utf8").trim().split("\n")).toHaveLength(1 + names.length);
});

it("refuses a file that git tracks", async () => {
  git("init", "--quiet");
  git("add", write("monday"));

  await expect(backUpAs("monday")).rejects.toThrow("git would commit monday");
});

it("leaves any other folder alone", async () => {
  await backUpAs("monday");

  expect(readdirSync(top)).toEqual(["monday"]);
});
