import { readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import type { Locale } from "@/lib/i18n/locales";
import { searchFiles } from "@/lib/search/index-file";
import { Searcher } from "@/lib/search/searcher";
import { diskFiles } from "../files/files";
import { projectRoot } from "../files/root";
import { projectCourse, readProject } from "../read/project";
import { searchSource } from "./documents";
import { explainedGlossary } from "./explanations";

const files = diskFiles(projectRoot());
const project = await readProject(files);

async function open(locale: Locale) {
  const course = await projectCourse(files, project, locale);
  const source = await searchSource(files, project, course, locale);
  const index = JSON.parse(JSON.stringify(searchFiles(source)));
  const searcher = new Searcher(index["index.json"]);
  return {
    index,
    paths: (query: string) => searcher.search(query).map(({ path }) => path.slice(3)),
  };
}
const site = { en: await open("en"), zh: await open("zh") };

/** A learner's question and the section that answers it. The first half is asked on the English site. */
const queries = readFileSync(new URL("queries.tsv", import.meta.url), "utf8")
  .trim()
  .split("\n")
  .map((line) => line.split("\t"));

describe.each([
  ["en", queries.slice(0, 30)],
  ["zh", queries.slice(30)],
] as const)("the index in %s", (locale, asked) => {
  const { index, paths } = site[locale];

  it("has the answer among the first three results for 90% of learners' questions", () => {
    const missed = asked.flatMap(([query = "", answer]) => {
      const first = paths(query).slice(0, 3);
      return first.includes(`/learn/${answer}`) ? [] : [`${query}: ${first.join(" ")}`];
    });
    expect(missed.slice(asked.length / 10), missed.join("\n")).toEqual([]);
  });

  it("leaves 100 kB of the first query's 400 for the code and the snippets", () => {
    expect(gzipSync(JSON.stringify(index["index.json"])).length).toBeLessThan(300_000);
  });

  it("has no text from the hints", () => {
    const hints = readFileSync(`labs/workqueue/hints/${locale}.mdx`, "utf8");
    const sentences = hints.split("\n").filter((line) => /^[^#`*]{40,}$/.test(line));
    const all = JSON.stringify(index);
    expect(sentences).not.toEqual([]);
    expect(sentences.filter((line) => /[.。？?]$/.test(line) && all.includes(line))).toEqual([]);
  });

  it("links every glossary term to a lesson", () => {
    expect(explainedGlossary(project, locale).filter((term) => !term.explainedIn)).toEqual([]);
  });
});

it("finds a term's counterpart in the other language", () => {
  expect(site.en.paths("污点").slice(0, 3)).toContain("/learn/scheduler#node");
  expect(site.zh.paths("rollback").slice(0, 3)).toContain("/learn/helm#history");
});

it("lists a lab's first stage first for the lab's title", () => {
  expect(site.en.paths("Build the work queue")[0]).toBe("/labs/workqueue#stage-queue");
});

it("finds lab stages, missions and glossary terms", () => {
  expect(site.en.paths("replicasForRatio")).toContain("/labs/hpa#stage-ratio");
  expect(
    site.en.paths("drain").some((path) => path.endsWith("drain") && !path.includes("stage")),
  ).toBe(true);
  expect(site.zh.paths("令牌桶")).toContain("/glossary#token-bucket");
});

it.each(["", "  ", "(*[\\", "__proto__ constructor", "的", "x".repeat(100_000)])(
  "answers odd input %#",
  (query) => expect(site.zh.paths(query).length).toBeLessThanOrEqual(10),
);
