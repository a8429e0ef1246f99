import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import type { LabManifest } from "@/lib/contract/lab";
import { allStages } from "@/lib/contract/open-problem";
import { stageName } from "@/lib/contract/stages";
import type { Text } from "@/lib/contract/text";
import { decodeText } from "@/lib/content/files/decode";
import { findPlaceholderLines } from "@/lib/content/check/placeholders";
import { readmeNames, textFileNames } from "@/lib/content/files/text-file";
import { locales, type Languages, type Locale } from "@/lib/i18n/locales";
import { advice, asHouseRule, finding, houseRule, type Finding } from "../../shared/checks/finding";
import { isBuiltInLab } from "../../shared/checks/recorded-cost";
import type { LabSources } from "@/lib/lab-folder/sources";
import { findUncalledMethods, readMembers, type Members } from "./uncalled-methods";

/** Three hints go from a nudge to nearly the answer. A very short lab needs fewer: one hint for every five minutes. */
const leastHints = (minutes: number) => Math.min(3, Math.max(1, Math.ceil(minutes / 5)));

/**
 * Checks that everything a student reads exists, and that the ids are valid.
 * @param untranslated comments without a Chinese text, of all labs, as scripts/shared/derived-files/comments.ts finds them
 */
export function textFindings(
  lab: LabSources,
  manifest: LabManifest,
  untranslated: readonly string[] = [],
  languages: Languages = locales,
): Finding[] {
  const texts: [string, Text][] = [
    ["lab title", manifest.title],
    ["lab summary", manifest.summary],
    ...(manifest.built ? [["what was built", manifest.built] satisfies [string, Text]] : []),
    ...allStages(manifest).map(({ id, title }): [string, Text] => [`group ${id}`, title]),
    ...manifest.tests.map(({ id, title }): [string, Text] => [`test ${id}`, title]),
  ];
  const listTitlesWhere = (isWrong: (text: Text) => boolean) =>
    texts.flatMap(([name, text]) => (isWrong(text) ? [name] : [])).join(", ");

  const usesReadme = !locales
    .flatMap((lang) => textFileNames(path.join(lab.folder, "instructions"), lang))
    .some(existsSync);
  const listReadmes = (lang: Locale) => readmeNames(lab.folder, lang, lang === languages[0]);
  const isReadme = (kind: string) => usesReadme && kind === "instructions";
  const writtenIn = (kind: string) =>
    languages.filter((lang) =>
      isReadme(kind) ? listReadmes(lang).some(existsSync) : read(lab.folder, kind, lang),
    );

  const describeMissingFiles = (kind: string) =>
    languages
      .filter((lang) => !writtenIn(kind).includes(lang))
      .map((lang) =>
        isReadme(kind) ? path.basename(listReadmes(lang).at(-1)!) : `${kind}/${lang}.mdx`,
      )
      .map((file) => `write ${file}`)
      .join(", ");

  const translations = [
    advice(
      "titles exist in both languages",
      listTitlesWhere((text) => !isBilingual(text)),
    ),
    advice("instructions exist in both languages", describeMissingFiles("instructions")),
    advice(
      "hints exist in both languages",
      writtenIn("hints").length > 0 ? describeMissingFiles("hints") : "",
    ),
    finding("comments exist in both languages", commentProblem(manifest.id, untranslated)),
  ].map(asHouseRule);

  return [
    finding(
      "titles are not empty",
      listTitlesWhere((text) => languages.some((lang) => !text[lang].trim())),
      "实验、阶段和测试的标题都不能为空。",
    ),
    houseRule(
      "there are enough hints",
      writtenIn("hints").length > 0
        ? hintProblem(lab.folder, manifest.minutes, writtenIn("hints"))
        : describeMissingFiles("hints"),
    ),
    finding(
      "instructions exist",
      writtenIn("instructions").length > 0 ? "" : describeMissingFiles("instructions"),
      "请在 README.md 或 instructions/zh.mdx 里写实验说明。",
    ),
    houseRule(
      "instructions have a part for each stage",
      writtenIn("instructions")
        .flatMap((lang) => missingParts(lab.folder, manifest, lang))
        .join("; "),
    ),
    ...(languages.length > 1 ? translations : []),
    (isBuiltInLab(manifest.id) ? finding : advice)(
      "no placeholder text is left",
      findPlaceholders(lab.folder).join(", "),
    ),
    finding(
      "ids are unique",
      findDuplicates(manifest.tests.map(({ id }) => id))
        .concat(findDuplicates(manifest.groups.map(({ id }) => id)))
        .join(", "),
      "这些测试或分组的 id 重复了，请改名。",
    ),
    finding(
      "every test is in a group",
      manifest.tests
        .filter(({ group }) => !manifest.groups.some(({ id }) => id === group))
        .map(({ id }) => id)
        .join(", "),
    ),
  ];
}

/** Checks that the instructions and hints write no method as if it were a property. */
export function methodFindings(lab: LabSources, api: Members, languages: Languages): Finding[] {
  const declarations = [readMembers(Object.values(lab.starter).join("\n")), api];
  const problems = ["instructions", "hints"].flatMap((kind) =>
    languages.flatMap((lang) =>
      findUncalledMethods(read(lab.folder, kind, lang) ?? "", declarations).map(
        (code) =>
          `${findText(lab.folder, kind, lang)} has ${code}. Write the call, with its arguments`,
      ),
    ),
  );
  return [houseRule("no method is written as a property", problems.join("; "))];
}

function isBilingual({ en, zh }: Text): boolean {
  return /\p{Script=Han}/u.test(zh) && !/\p{Script=Han}/u.test(en);
}

/** The page finds a stage's instructions by a heading that starts with its name: "## Stage 2 · Delays". */
function missingParts(
  folder: string,
  manifest: Pick<LabManifest, "groups" | "openProblem">,
  lang: Locale,
): string[] {
  const headings = read(folder, "instructions", lang)?.match(/^## .*/gm) ?? [];
  return allStages(manifest)
    .map(({ title }) => stageName(title[lang]))
    .filter((name) => !headings.some((heading) => heading.startsWith(`## ${name} ·`)))
    .map((name) => `${findText(folder, "instructions", lang)} has no "## ${name} · …"`);
}

function hintProblem(
  folder: string,
  minutes: number,
  written: readonly Locale[],
): string | undefined {
  const [count = 0, other = count] = written.map(
    (lang) => (read(folder, "hints", lang) ?? "").match(/^## /gm)?.length ?? 0,
  );
  const [file, otherFile] = written.map((lang) => findText(folder, "hints", lang));
  if (count !== other) return `${file} has ${count}, but ${otherFile} has ${other}`;
  return count < leastHints(minutes)
    ? `a lab of ${minutes} minutes needs at least ${leastHints(minutes)}, and ${file} has ${count}. Each ## heading starts a hint`
    : undefined;
}

function commentProblem(lab: string, untranslated: readonly string[]): string | undefined {
  const labComments = untranslated.flatMap((text) =>
    text.startsWith(`${lab}: `) ? [`"${text.slice(lab.length + 2)}"`] : [],
  );
  return labComments.length === 0
    ? undefined
    : `run npm run generate, then fill in zh for ${labComments.join(", ")} in labs/${lab}/comments.zh.yaml`;
}

/** The path of a text within the lab's folder, or the path to create if the text is missing. */
function findText(folder: string, kind: string, lang: Locale): string {
  const names = textFileNames(kind, lang);
  return names.find((name) => existsSync(path.join(folder, name))) ?? names[0]!;
}

function read(folder: string, kind: string, lang: Locale): string | undefined {
  const file = path.join(folder, findText(folder, kind, lang));
  return existsSync(file) ? decodeText(readFileSync(file)).trim() || undefined : undefined;
}

function findDuplicates(ids: readonly string[]): string[] {
  return ids.filter((id, index) => ids.indexOf(id) !== index);
}

/** The remaining placeholders from the lab template, as file:line. */
function findPlaceholders(folder: string): string[] {
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((file) => /\.(ts|mdx)$|\b(en|zh|README)\.md$|^mutants\.yaml$/.test(file))
    .sort();
  return files.flatMap((file) =>
    findPlaceholderLines(decodeText(readFileSync(path.join(folder, file)))).map(
      (line) => `${file}:${line}`,
    ),
  );
}
