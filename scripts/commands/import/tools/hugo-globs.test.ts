import { expect, it } from "vitest";
import { excludedByFiles, matchesHugoGlob } from "./hugo-globs";

const pages = ["Keys/a.md", "draft.md", "staff/draft.md", "staff/w1/exam.md"];

// Hugo 0.162 builds the same pages.
it.each([
  [["! keys/**", "! staff/**.md"], ["draft.md"]],
  [["! /{KEYS,staff}"], ["draft.md"]],
  [["! staff/*.md"], ["Keys/a.md", "draft.md", "staff/w1/exam.md"]],
  [["! draft*"], ["Keys/a.md", "staff/draft.md", "staff/w1/exam.md"]],
  [["! **/draft*"], ["Keys/a.md", "draft.md", "staff/w1/exam.md"]],
  [["! **/draft.md"], ["Keys/a.md", "staff/w1/exam.md"]],
  [
    ["! [!k]*/?raft.md", "! st**m.md"],
    ["Keys/a.md", "draft.md"],
  ],
  [["draft*"], ["draft.md"]],
  [["STAFF/**.md"], ["staff/draft.md"]],
  [
    ["staff/draft.md", "! staff/**", "**"],
    ["Keys/a.md", "draft.md", "staff/draft.md"],
  ],
])("a mount with the files %j publishes %j", (globs, published) => {
  const isExcluded = excludedByFiles(globs, () => true);
  expect(pages.filter((page) => !isExcluded(page))).toEqual(published);
});

it("matches the path of a cascade's target", () => {
  expect(matchesHugoGlob("{/staff,/staff/**}")("/Staff/w1/exam")).toBe(true);
});
