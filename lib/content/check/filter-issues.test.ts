import { expect, test } from "vitest";
import { memoryFiles } from "../files/files";
import { stampedProject } from "../testing/stamped";
import { checkContent } from "../assemble/check-content";

/** A second lesson, `later`. Both lessons and the lab have a mistake each. */
function spoiled() {
  const files = stampedProject();
  for (const name of ["en.mdx", "zh.mdx", "quiz.yaml"])
    files[`content/basics/later/${name}`] = files[`content/basics/loop/${name}`] ?? "";
  const change = (file: string, from: string | RegExp, to: string) =>
    (files[file] = (files[file] ?? "").replace(from, to));
  change("content/course.yaml", / *planned:.*\n/, "");
  change("content/basics/later/zh.mdx", "完。", "[完](lesson:loop#gone)");
  change("content/basics/loop/quiz.yaml", "correct: true", "correct: false");
  change("labs/loop-lab/hints/en.mdx", "Think.", "Think of {it}.");
  return memoryFiles(files);
}

const loop = ["content/basics/loop/quiz.yaml", "labs/loop-lab/hints/en.mdx"];
const later = ["content/basics/later/zh.mdx"];

test.each([
  ["a lesson is checked with its lab", ["loop"], loop],
  ["a lab is checked with its lesson", ["loop-lab"], loop],
  ["a link out of the named lesson is still followed", ["later"], later],
  ["without ids everything is checked", [], [...later, ...loop]],
])("%s", async (_, ids, faulty) => {
  const { issues, files } = await checkContent(spoiled(), undefined, ids);
  expect(issues.map(({ file }) => file)).toEqual(faulty);
  expect([...later, ...loop].filter((file) => files.includes(file))).toEqual(faulty);
});
