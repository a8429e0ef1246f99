import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import { courseFor, type LessonCard } from "@/lib/content/course/course";
import { parseManifest } from "@/lib/content/course/manifest";
import { Contents } from "@/lib/ui/course/contents";
import { listMapModules, contentsModules } from "./course-view";

const { value: manifest } = parseManifest(`modules:
  - id: state
    title: { en: State, zh: 状态 }
    summary: { en: Where it is kept., zh: 存在哪里。 }
    lessons:
      - { id: named, short: { en: Raft, zh: 选举 } }
      - { id: later, short: { en: Log, zh: 日志 }, planned: { en: The log, zh: 日志复制 } }
      - { id: unnamed }
`);

const courseWith = (card: LessonCard) =>
  courseFor(
    "zh",
    manifest!,
    () => card,
    () => null,
  );

it("names a lesson on the map by its short name, or else by its title", () => {
  const course = courseWith({ title: "完整的标题", summary: "", minutes: 10 });
  expect(listMapModules(course, "zh")[0]?.parts.map(({ label }) => label)).toEqual([
    "选举",
    "日志",
    "完整的标题",
  ]);
});

it("marks an untranslated title with its language, but not a translated short name", () => {
  const course = courseWith({ title: "The whole title", summary: "", minutes: 10, lang: "en" });
  expect(listMapModules(course, "zh")[0]?.parts.map(({ lang }) => lang)).toEqual([
    undefined,
    undefined,
    "en",
  ]);
  const modules = contentsModules(course, "zh");
  expect(renderToStaticMarkup(createElement(Contents, { modules, planned: "" }))).toMatch(
    /<a lang="en"[^>]*>The whole title</,
  );
});
