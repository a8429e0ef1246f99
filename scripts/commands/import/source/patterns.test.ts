import { spawnSync } from "node:child_process";
import { expect, it } from "vitest";
import { notesWith, pages } from "../testing";
import { matchesGlobs } from "./patterns";
import { Repository } from "./repository";
import { pathFrom } from "./paths";

const hasGit = spawnSync("git", ["--version"]).status === 0;

it.skipIf(!hasGit).each([
  ["exam/", ""],
  ["/exam\n*.local.md", "!b.local.md"],
  ["*\n!*/\n!a*.md", ""],
  ["week/**/key.md\n# a.md\n\\#1.md  ", ""],
  ["exam/*\n!exam/open.md\nweek/\n!week/a.md", ""],
  ["**/1/*\n[a-b].md\n{a,b}.local.md\n答案?.md", "/a.md"],
  ["exam/**\r\n[!a].local.md\r\n[z-a]\r\na.md/", "exam"],
  ["1/", "!1/"],
])("ignores the same notes as git, with %j and an inner %j", (outer, inner) => {
  const { notes, course } = notesWith({
    ".gitignore": outer,
    "week/.gitignore": inner,
    ...pages("a.md", "#1.md", "a.local.md", "答案1.md", "exam/key.md", "exam/open.md"),
    ...pages("week/a.md", "week/b.local.md", "week/key.md", "week/1/key.md", "week/exam/c.md"),
  });
  const git = (...words: string[]) =>
    spawnSync("git", ["-c", "core.excludesFile=", ...words], { cwd: notes, encoding: "utf8" })
      .stdout;
  git("init", "-q");
  const kept = git("ls-files", "-z", "--others", "--exclude-standard")
    .split("\0")
    .filter((file) => file.endsWith(".md"));
  const found = new Repository(notes, course, () => false).notes.map((file) =>
    pathFrom(notes, file),
  );
  expect(found.sort()).toEqual(kept.sort());
});

it("matches a glob against a path and its folders", () => {
  const files = ["a.md", "x/a.mdx", "x/_y/b.md", "exam/c.md", "x/exam/c.md"];
  expect(files.filter(matchesGlobs(["**/a.{md,mdx}", "./exam/"]))).toEqual([
    "a.md",
    "x/a.mdx",
    "exam/c.md",
  ]);
  expect(files.filter(matchesGlobs(["**/_*/**"]))).toEqual(["x/_y/b.md"]);
});

it.each([
  ["exam (2024)/*.md", "exam (2024)/a.md", "exam/a.md"],
  ["*(answers).md", "1 (answers).md", "1.md"],
  ["exam/[!o]*.md", "exam/key.md", "exam/open.md"],
  ["@(a|b).md", "b.md", "c.md"],
])("%s matches %s, and not %s", (glob, ...files) => {
  expect(files.map(matchesGlobs([glob]))).toEqual([true, false]);
});
