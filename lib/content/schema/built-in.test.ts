import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import released from "@/tests/ops/released-lessons.json" with { type: "json" };
import { builtInLessons, builtInTracks, kindSetupLink } from "./built-in";
import { manifestFile, parseManifest } from "../course/manifest";

it("records only what content/course.yaml has, and every lesson of a release", () => {
  const { modules, tracks } = parseManifest(readFileSync(manifestFile, "utf8")).value!;
  const listed = modules.flatMap(({ lessons }) => lessons);

  const advice = "Run npm run record-course.";
  for (const [id, { path, labs }] of builtInLessons) {
    expect(
      listed.find((lesson) => lesson.id === id),
      advice,
    ).toMatchObject({ path, labs: expect.arrayContaining([...labs]) });
  }
  expect(
    tracks.map(({ id }) => id),
    advice,
  ).toEqual(expect.arrayContaining([...builtInTracks]));
  expect(Object.keys(released).filter((id) => !builtInLessons.has(id))).toEqual([]);
});

it.each(["en", "zh"])("links to a section about kind that exists (%s)", (locale) => {
  const [, lesson = "", heading] = kindSetupLink.split(/[:#]/);
  const file = `content/${builtInLessons.get(lesson)?.path}/${locale}.mdx`;
  expect(readFileSync(file, "utf8")).toMatch(new RegExp(`\\{#${heading}\\}|<Fold id="${heading}"`));
});
