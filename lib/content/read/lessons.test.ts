import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { projectPath } from "../files/root";
import { toWrite } from "../check/placeholders";

const lessons = readdirSync(projectPath("content"), { recursive: true, encoding: "utf8" })
  .filter((file) => file.endsWith(".mdx") && !/[\\/]missions[\\/]/.test(file))
  .map((file) => ({ file, text: readFileSync(projectPath(`content/${file}`), "utf8") }))
  .filter(({ text }) => !Object.values(toWrite).some((mark) => text.includes(mark)));

function summaryLines(text: string): number {
  const sections = text.split(/^## /m).filter((section) => !/^.*\{#lab\}/.test(section));
  const last = sections.at(-1) ?? "";
  return /^.*\{#summary\}/.test(last) ? (last.match(/^- /gm)?.length ?? 0) : 0;
}

test("every lesson of this course ends with a summary of three to five lines", () => {
  expect(lessons.length).toBeGreaterThan(0);
  expect(
    lessons
      .map(({ file, text }) => ({ file, lines: summaryLines(text) }))
      .filter(({ lines }) => lines < 3 || lines > 5),
  ).toEqual([]);
});
