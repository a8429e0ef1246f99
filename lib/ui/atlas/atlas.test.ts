import { readFileSync } from "node:fs";
import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { regions } from "./atlas";
import { drawnLessons, Glyph } from "./glyphs/glyph";

const course = parse(readFileSync("content/course.yaml", "utf8")) as {
  modules: { id: string; lessons: { id: string }[] }[];
};
const lessons = course.modules.flatMap((module) => module.lessons.map((lesson) => lesson.id));

describe("the map of the course", () => {
  it("has a region for every module, and no region without one", () => {
    expect([...regions].sort()).toEqual(course.modules.map((module) => module.id).sort());
  });

  it("has a drawing for every lesson, a new one too", () => {
    for (const lesson of [...lessons, "just-begun"])
      expect(renderToStaticMarkup(createElement(Glyph, { lesson })), lesson).toMatch(
        /<svg[^>]*><\w/,
      );
  });

  it("has no drawing without a lesson", () => {
    expect(drawnLessons.filter((lesson) => !lessons.includes(lesson))).toEqual([]);
  });
});
