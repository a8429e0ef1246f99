import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { isOutput, outputFolders } from "./project-files";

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
