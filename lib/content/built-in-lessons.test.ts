import { readFileSync } from "node:fs";
import { toString } from "mdast-util-to-string";
import { expect, it } from "vitest";
import { builtInLessons } from "./schema/built-in";
import { parseLessonText } from "./document/lesson-document";
import { sectionOf } from "./mdx/tree";

it.each([
  ["rolling-update", "stopping", /endpoint|kube-proxy/i],
  ["zookeeper", "watches", /fires only once/],
])("states the point of %s#%s in open text", (lesson, section, point) => {
  const file = `content/${builtInLessons.get(lesson)?.path}/en.mdx`;
  const { tree } = parseLessonText(file, "en", readFileSync(file, "utf8")).text!;
  const paragraphs = sectionOf(tree, section).filter((node) => node.type === "paragraph");

  expect(toString(paragraphs)).toMatch(point);
});
