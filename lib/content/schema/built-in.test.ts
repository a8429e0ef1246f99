import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { parse } from "yaml";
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

it("lists each try-it's goals in the order of its commands", () => {
  const misplaced: string[] = [];
  for (const { path } of builtInLessons.values()) {
    const lesson = readFileSync(`content/${path}/en.mdx`, "utf8");
    for (const [, id, body] of lesson.matchAll(/<Cluster mission="(.+?)"(.*?)<\/Cluster>/gs)) {
      const file = `content/${path}/missions/${id}/mission.yaml`;
      const { goals = [] } = parse(readFileSync(file, "utf8")) as { goals?: { ran?: string }[] };
      let remaining = [...body!.matchAll(/```\w.*?\n(.*?)```/gs)].flatMap(([, code]) =>
        code!.split("\n"),
      );
      for (const { ran } of goals) {
        if (!ran) continue;
        const index = remaining.findIndex((line) => new RegExp(ran).test(line));
        if (index < 0) misplaced.push(`${id}: ${ran}`);
        else remaining = remaining.slice(index);
      }
    }
  }
  expect(misplaced).toEqual([]);
});
