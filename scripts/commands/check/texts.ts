import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import type { LabManifest } from "@/lib/contract/lab";
import { stageName } from "@/lib/contract/stages";
import type { Text } from "@/lib/contract/text";
import { decodeText } from "@/lib/content/files/decode";
import { unwrittenLines } from "@/lib/content/check/placeholders";
import { finding, newRule, type Finding } from "./finding";
import type { LabSources } from "./sources";

/** Three hints lead from a nudge to nearly the answer. A very short lab has fewer steps to take: one hint for every five minutes. */
const leastHints = (minutes: number) => Math.min(3, Math.max(1, Math.ceil(minutes / 5)));

/**
 * That everything a student reads is there in both languages, and that ids are what they should be.
 * @param untranslated comments without a Chinese text, of all labs, as scripts/commands/generate/comments.ts finds them
 */
export function textFindings(
  lab: LabSources,
  manifest: LabManifest,
  untranslated: readonly string[] = [],
): Finding[] {
  const texts: [string, Text][] = [
    ["lab title", manifest.title],
    ["lab summary", manifest.summary],
    ...(manifest.built ? [["what was built", manifest.built] satisfies [string, Text]] : []),
    ...manifest.groups.map(({ id, title }): [string, Text] => [`group ${id}`, title]),
    ...manifest.tests.map(({ id, title }): [string, Text] => [`test ${id}`, title]),
  ];
  return [
    finding(
      "titles exist in both languages",
      texts
        .filter(([, text]) => !inBoth(text))
        .map(([name]) => name)
        .join(", "),
    ),
    finding(
      "hints exist in both languages, step by step",
      hintProblem(lab.folder, manifest.minutes),
    ),
    finding(
      "instructions exist in both languages",
      (["en", "zh"] as const).filter((lang) => !read(lab.folder, "instructions", lang)).join(", "),
    ),
    newRule(
      "instructions have a part for each stage",
      (["en", "zh"] as const)
        .flatMap((lang) =>
          missingParts(read(lab.folder, "instructions", lang) ?? "", manifest, lang),
        )
        .join("; "),
    ),
    newRule("comments exist in both languages", commentProblem(manifest.id, untranslated)),
    finding("everything is written", unwritten(lab.folder).join(", ")),
    finding(
      "ids are unique",
      repeated(manifest.tests.map(({ id }) => id))
        .concat(repeated(manifest.groups.map(({ id }) => id)))
        .join(", "),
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

function inBoth({ en, zh }: Text): boolean {
  return en.trim() !== "" && /\p{Script=Han}/u.test(zh) && !/\p{Script=Han}/u.test(en);
}

/** The page leads to a stage by its name, with which the heading of its part begins: "## Stage 2 · Delays". */
function missingParts(
  instructions: string,
  { groups }: Pick<LabManifest, "groups">,
  lang: "en" | "zh",
): string[] {
  const headings = instructions.match(/^## .*/gm) ?? [];
  return groups
    .map(({ title }) => stageName(title[lang]))
    .filter((name) => !headings.some((heading) => heading.startsWith(`## ${name} ·`)))
    .map((name) => `instructions/${lang}.mdx has no "## ${name} · …"`);
}

function hintProblem(folder: string, minutes: number): string | undefined {
  const counts = (["en", "zh"] as const).map(
    (lang) => (read(folder, "hints", lang) ?? "").match(/^## /gm)?.length ?? 0,
  );
  if (counts[0] !== counts[1]) return `${counts[0]} in English, ${counts[1]} in Chinese`;
  return (counts[0] ?? 0) < leastHints(minutes)
    ? `a lab of ${minutes} minutes needs at least ${leastHints(minutes)}, and hints/en.mdx has ${counts[0]}. Each ## heading begins a hint`
    : undefined;
}

function commentProblem(lab: string, untranslated: readonly string[]): string | undefined {
  const own = untranslated.flatMap((text) =>
    text.startsWith(`${lab}: `) ? [`"${text.slice(lab.length + 2)}"`] : [],
  );
  return own.length === 0
    ? undefined
    : `run npm run generate, then write the zh of ${own.join(", ")} in labs/${lab}/comments.zh.yaml`;
}

function read(folder: string, kind: string, lang: string): string | undefined {
  const file = path.join(folder, kind, `${lang}.mdx`);
  return existsSync(file) ? decodeText(readFileSync(file)).trim() || undefined : undefined;
}

function repeated(ids: readonly string[]): string[] {
  return ids.filter((id, index) => ids.indexOf(id) !== index);
}

/** Places where a new lab's template still asks for words, as file:line. */
function unwritten(folder: string): string[] {
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((file) => /\.(ts|mdx|patch)$/.test(file))
    .sort();
  return files.flatMap((file) =>
    unwrittenLines(decodeText(readFileSync(path.join(folder, file)))).map(
      (line) => `${file}:${line}`,
    ),
  );
}
