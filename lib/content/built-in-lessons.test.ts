import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { builtInLessons } from "./schema/built-in";
import { parseLessonText } from "./document/lesson-document";
import { measureMainPath } from "./document/reading-time";

const lessons = [...builtInLessons.values()].flatMap(({ path }) =>
  (["en", "zh"] as const).map((locale) => {
    const file = `content/${path}/${locale}.mdx`;
    const { tree } = parseLessonText(file, locale, readFileSync(file, "utf8")).text!;
    return { file, ...measureMainPath(tree) };
  }),
);

it("keeps the main path of every built-in lesson to 20 minutes of reading", () => {
  expect(lessons.filter(({ readingMinutes }) => readingMinutes > 20)).toEqual([]);
});

it("asks for two predictions on the main path of every technical lesson", () => {
  const technical = lessons.filter(({ file }) => !file.startsWith("content/community/"));
  expect(technical.filter(({ predictions }) => predictions < 2)).toEqual([]);
});
