import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { builtInLessons, builtInModules, builtInTracks, kindSetupLink } from "./built-in";
import { manifestFile, parseManifest } from "../course/manifest";

it("has every id of content/course.yaml", () => {
  const { modules, tracks } = parseManifest(readFileSync(manifestFile, "utf8")).value!;
  const listed = modules.map(({ id, lessons }) => [
    id,
    Object.fromEntries(lessons.map((lesson) => [lesson.id, lesson.labs])),
  ]);
  const advice = "Add the new ids to lib/content/schema/built-in.ts.";
  expect(builtInModules, advice).toEqual(Object.fromEntries(listed));
  expect(builtInTracks, advice).toEqual(tracks.map(({ id }) => id));
});

it.each(["en", "zh"])("links to a section about kind that exists (%s)", (locale) => {
  const [, lesson = "", heading] = kindSetupLink.split(/[:#]/);
  const file = `content/${builtInLessons.get(lesson)?.path}/${locale}.mdx`;
  expect(readFileSync(file, "utf8")).toMatch(new RegExp(`\\{#${heading}\\}|<Fold id="${heading}"`));
});

it.each(["en", "zh"])(
  "links to every other lesson from the one on kubectl apply (%s)",
  (locale) => {
    const text = readFileSync(`content/orientation/kubectl-apply/${locale}.mdx`, "utf8");
    const linked = [...text.matchAll(/\(lesson:([a-z-]+)/g)].map(([, id]) => id);
    expect([...builtInLessons.keys()].filter((id) => !linked.includes(id))).toEqual([
      "kubectl-apply",
    ]);
  },
);
