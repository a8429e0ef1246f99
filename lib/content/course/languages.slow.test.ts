import { describe, expect, test } from "vitest";
import type { Mission } from "@/lib/contract/mission";
import { languageTag, locales, type Locale } from "@/lib/i18n/locales";
import { missionFiles, tryItElement, tryItFiles } from "@/scripts/commands/new/mission-files";
import { inLanguages } from "@/scripts/shared/templates/one-language";
import { checkContent } from "../assemble/check-content";
import { formatIssue } from "../issues/issue";
import { memoryFiles } from "../files/files";
import { builtFile } from "../files/built-files";
import { stampedProject } from "../testing/stamped";
import type { Course, LabTexts, Lesson } from "../model/types";
import { languagesIn } from "./languages";

const lesson = "content/basics/loop";

/** A course with a lesson, a lab, a mission and a try-it. Its files are in the languages `written`. */
function course(written: Locale | "both", declared?: Locale): Record<string, string> {
  const files = stampedProject();
  const missions = { outage: missionFiles("outage", "loop"), scale: tryItFiles("scale") };
  for (const [id, mission] of Object.entries(missions)) {
    for (const [name, text] of Object.entries(mission))
      files[`${lesson}/missions/${id}/${name}`] = text.replace(/\(to be written\) |（待写）/g, "");
  }
  for (const locale of locales) files[`${lesson}/${locale}.mdx`] += `\n${tryItElement("scale")}\n`;
  if (declared) files["content/course.yaml"] += `languages: [${declared}]\n`;
  return { ...inLanguages(files, written === "both" ? locales : [written]) };
}

async function check(files: Record<string, string>) {
  const { issues, built, search } = await checkContent(memoryFiles(files));
  return { issues, search, built, read: <T>(file: string) => built.get(file) as T };
}

test.each([
  ["modules: []", ["en", "zh"]],
  ["languages: [zh]\nmodules: [", ["zh"]],
  ["languages: [zh, en, zh]", ["zh", "en"]],
  ["languages: [fr]", ["en", "zh"]],
  ["", ["en", "zh"]],
])("the languages of %j are %j", (manifest, languages) => {
  expect(languagesIn(manifest)).toEqual(languages);
});

describe.each([
  ["en", "zh", "Basics", "What?"],
  ["zh", "en", "基础", "什么？"],
] as const)("a course in %s only", (locale, other, title, prompt) => {
  test("needs no second text, and is built in that language alone", async () => {
    const files = course(locale, locale);
    expect(JSON.stringify(files)).not.toMatch(/\b(en|zh): /);
    const { issues, built, search, read } = await check(files);
    expect(issues.map(formatIssue)).toEqual([]);
    expect(read(builtFile.languages)).toEqual([locale]);
    expect([...built.keys()].filter((file) => file.endsWith(`.${other}.json`))).toEqual([]);
    expect([...search.keys()]).toEqual([locale]);
    expect(read<Course>(builtFile.course(locale)).modules[0]?.title).toBe(title);
    const { original, quiz } = read<Lesson>(builtFile.lesson("loop", locale));
    expect([original, quiz[0]?.original, quiz[0]?.prompt]).toEqual([undefined, undefined, prompt]);
  });

  test("has no notice on a question whose script suggests the other language", async () => {
    const files = course(locale, locale);
    const question = { en: "What does 调和 mean?", zh: "StatefulSet vs. Deployment" }[locale];
    files[`${lesson}/quiz.yaml`] = files[`${lesson}/quiz.yaml`]!.replace(prompt, question);
    const { quiz } = (await check(files)).read<Lesson>(builtFile.lesson("loop", locale));
    expect([quiz[0]?.prompt, quiz[0]?.original]).toEqual([question, undefined]);
  });

  test("ignores the other language of bilingual lessons, also in search", async () => {
    const files = course("both", locale);
    files[`${lesson}/${other}.mdx`] += "\nA { mistake, and ![an image](other.png)\n";
    files[`${lesson}/other.png`] = "";
    const { issues, search } = await check(files);
    expect(issues.map(formatIssue)).toEqual([]);
    expect(JSON.stringify(search.get(locale))).not.toContain(other === "zh" ? "第二" : "Second");
  });

  test("does not accept the other language instead", async () => {
    const { issues } = await check(course(other, locale));
    expect(issues.filter(({ code }) => code === "file-missing").map(formatIssue)).toEqual([
      expect.stringContaining(`error file-missing the mission needs`),
      expect.stringContaining(`needs ${lesson}/${locale}.mdx`),
      expect.stringContaining(`a README.md, or labs/loop-lab/instructions/${locale}.mdx`),
    ]);
  });

  test("is shown untranslated if it declares both, with a warning for each file", async () => {
    const files = course(locale);
    const { issues, read } = await check(files);
    expect(new Set(issues.map(({ level, code }) => `${level} ${code}`))).toEqual(
      new Set(["warning translation-missing"]),
    );
    expect(issues.map(({ file }) => file).sort()).toEqual(
      Object.keys(files)
        .filter((file) => !file.endsWith(".ts"))
        .sort(),
    );
    expect(issues.find(({ file }) => file.endsWith("quiz.yaml"))?.line).toBe(3);
    expect(read(builtFile.lesson("loop", other))).toMatchObject({
      locale: other,
      original: locale,
      quiz: [{ prompt, original: locale }],
    });
    expect(read<Lesson>(builtFile.lesson("loop", locale)).original).toBeUndefined();
    const listed = (page: Locale) => read<Course>(builtFile.course(page)).modules[0]?.lessons[0];
    expect([listed(other)?.lang, listed(locale)?.lang]).toEqual([languageTag[locale], undefined]);
    expect(read<LabTexts>(builtFile.labTexts("loop-lab", other))).toMatchObject({
      instructions: { original: locale },
      hints: [{ original: locale }, { original: locale }],
    });
    const { story } = read<Mission>(builtFile.missionPart("outage", "mission"));
    expect(story[other]).toMatchObject([
      { children: [{ tag: "em" }] },
      { lang: expect.stringContaining(locale) },
    ]);
    expect(story[locale]).toHaveLength(1);
  });
});

test.each([
  ["{ en: What? }", undefined],
  ["{}", "prompt: needs `en`, `zh` or both"],
  ["{ en: What, then? }", 'around the whole text: "What, then?"'],
  ["What is **this**?", undefined],
  ["[What]", "prompt: must be text"],
])("a text may be written as %s, or else: %s", async (written, message) => {
  const files = course("en", "en");
  files[`${lesson}/quiz.yaml`] = files[`${lesson}/quiz.yaml`]!.replace("What?", written);
  const { issues } = await check(files);
  expect(issues.map(formatIssue)).toEqual(message ? [expect.stringContaining(message)] : []);
});
