import { readFileSync } from "node:fs";
import type { Nodes, Root } from "mdast";
import { toString } from "mdast-util-to-string";
import { visit } from "unist-util-visit";
import { expect, it } from "vitest";
import { builtInLessons } from "./schema/built-in";
import { parseLessonText } from "./document/lesson-document";
import { measureMainPath } from "./document/reading-time";
import { isElement, propertyOf } from "./mdx/elements";
import { headingId } from "./mdx/tree";

const lessons = [...builtInLessons.values()].flatMap(({ path }) =>
  (["en", "zh"] as const).map((locale) => {
    const file = `content/${path}/${locale}.mdx`;
    const { tree } = parseLessonText(file, locale, readFileSync(file, "utf8")).text!;
    return { file, tree, ...measureMainPath(tree) };
  }),
);

it("keeps the main path of every built-in lesson to 20 minutes of reading", () => {
  const long = lessons.filter(({ readingMinutes }) => readingMinutes > 20);
  expect(long.map(({ file }) => file)).toEqual([]);
});

it("asks for two predictions on the main path of every technical lesson", () => {
  const technical = lessons.filter(({ file }) => !file.startsWith("content/community/"));
  const lacking = technical.filter(({ predictions }) => predictions < 2);
  expect(lacking.map(({ file }) => file)).toEqual([]);
});

/** The nodes between a heading and the next one. */
function sectionOf({ children }: Root, id: string): Nodes[] {
  const start = children.findIndex(
    (node) => node.type === "heading" && headingId(node).written === id,
  );
  const end = children.findIndex((node, index) => index > start && node.type === "heading");

  return start < 0 ? [] : children.slice(start + 1, end < 0 ? undefined : end);
}

it("hides no picture inside a prediction, and no walk through the source in a fold", () => {
  const hidden: string[] = [];

  for (const { file, tree } of lessons) {
    visit(tree, (node) => {
      if (isElement(node, "Fold") && propertyOf(node, "id") === "upstream") hidden.push(file);
      if (!isElement(node, "Predict")) return;

      visit(node, (inner) => {
        if (isElement(inner, "Scene", "Diagram", "Figure")) hidden.push(file);
      });
    });
  }

  expect(hidden).toEqual([]);
});

it("walks through four to six linked functions in each section on the source", () => {
  const walks = lessons.filter(({ tree }) => sectionOf(tree, "upstream").length > 0);
  expect(walks.length).toBeGreaterThan(80);

  for (const { file, tree } of walks) {
    const list = sectionOf(tree, "upstream").find((node) => node.type === "list");
    const steps = list?.children.map((item) => JSON.stringify(item)) ?? [];

    expect([4, 5, 6], file).toContain(steps.length);
    for (const step of steps) expect(step, file).toMatch(/github\.com[^"]+#L\d+/);
  }
});

it.each([
  ["rolling-update", "stopping", /endpoint|kube-proxy/i],
  ["zookeeper", "watches", /fires only once/],
])("states the point of %s#%s in open text", (lesson, section, point) => {
  const { tree } = lessons.find(({ file }) => file.endsWith(`/${lesson}/en.mdx`))!;
  const paragraphs = sectionOf(tree, section).filter((node) => node.type === "paragraph");

  expect(toString(paragraphs)).toMatch(point);
});
