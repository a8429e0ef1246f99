import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { writeFileAtomic } from "@/lib/files";
import { isOutput, outputFolders, sourceFiles, sourcesOf } from "./project-files";
import { steps } from "./steps";

test.runIf(existsSync(".git"))("no file in the repository counts as output", () => {
  const tracked = execFileSync("git", ["ls-files", "-z"], { encoding: "utf8", maxBuffer: 2 ** 26 });
  expect(tracked.split("\0").filter(isOutput)).toEqual([]);
});

test.each([".gitignore", ".dockerignore"])("%s lists all output", (file) => {
  const lines = readFileSync(file, "utf8").split("\n");
  expect(lines.map((line) => line.replace(/^\/|\/$/g, ""))).toEqual(
    expect.arrayContaining(outputFolders),
  );
});

test("a copy of the sources, as in a release, has all that the build's steps read", () => {
  const copied = sourcesOf(process.cwd());
  const isCopied = (name: string) => copied.some((each) => `${name}/`.startsWith(`${each}/`));

  expect(steps.flatMap(({ reads }) => reads).filter((name) => !isCopied(name))).toEqual([]);
});

test("the list of sources follows links, skips broken ones, and can leave out hidden files", () => {
  const root = mkdtempSync(path.join(tmpdir(), "sources-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const file of ["content/b.md", "content/.b.md.swp", "shared/a.md"])
    writeFileAtomic(path.join(root, file), "");
  for (const name of ["shared", "gone"])
    symlinkSync(path.join(root, name), path.join(root, "content", name), "junction");
  const visible = ["content/b.md", "content/shared/a.md"];
  expect(sourceFiles(root, ["content", "labs"], { hidden: false })).toEqual(visible);
  expect(sourceFiles(root, ["content"])).toEqual(["content/.b.md.swp", ...visible]);
});
