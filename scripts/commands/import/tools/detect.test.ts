import { expect, it } from "vitest";
import { Repository } from "../source/repository";
import { notesWith, pages } from "../testing";
import { detectTool, isSite } from "./detect";

it.each([
  ["obsidian", { "a.md": "See [[b]]. %% private %%", ...pages("b.md") }],
  ["plain", pages("a.md")],
  ["next", pages("a.mdx")],
  ["next", { "next.config.js": "", ...pages("app/a/page.md") }],
])("detects %s below the settings of Next, for %o", (name, files) => {
  const { notes, course } = notesWith({ "../next.config.ts": "", ...files });
  expect(detectTool(new Repository(notes, course, isSite)).name).toBe(name);
});
