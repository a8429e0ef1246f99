import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { describe, expect, it } from "vitest";
import { builtInLessons, builtInModules } from "@/lib/content/schema/built-in";
import { CourseMap, bands, regions } from "./course-map";
import { drawnLessons, Glyph } from "./glyphs/glyph";

const lessons = [...builtInLessons.keys()];

describe("the map of the course", () => {
  it("has a region for every module, and no region without one", () => {
    expect([...regions, ...bands].sort()).toEqual(Object.keys(builtInModules).sort());
  });

  it.each([
    ["a few built-in modules among others", ["node", "mine", "state"], false],
    ["all built-in modules and others", ["first", ...regions, ...bands, "last"], true],
    ["the machine without its bands", ["first", ...regions, "last"], true],
  ])("shows %s", (_name, ids, hasArrows) => {
    const modules = ids.map((id, index) => ({ id, number: index + 1, title: id, parts: [] }));
    const text = { planned: "", apply: "an arrow", watch: "", store: "", observe: "" };
    const html = renderToStaticMarkup(createElement(CourseMap, { modules, text }));
    const shown = [...html.matchAll(/href="#module-([a-z-]+)"/g)].map(([, id]) => id);
    expect(shown.toSorted()).toEqual(ids.toSorted());
    expect([shown[0], shown.at(-1)]).toEqual([ids[0], ids.at(-1)]);
    expect(html.includes("an arrow")).toBe(hasArrows);
  });

  it("has a drawing for every lesson, a new one too", () => {
    for (const lesson of [...lessons, "just-begun"]) {
      expect(renderToStaticMarkup(createElement(Glyph, { lesson })), lesson).toMatch(
        /<svg[^>]*><\w/,
      );
    }
  });

  it("has no drawing without a lesson", () => {
    expect(drawnLessons.filter((lesson) => !lessons.includes(lesson))).toEqual([]);
  });
});
