import { isMap, isNode, isScalar, visit } from "yaml";
import { splitFrontMatter } from "@/lib/content/files/front-matter";
import type { Text } from "@/lib/contract/text";
import { translationsFile } from "@/lib/grader/publish/translations";
import type { Languages, Locale } from "@/lib/i18n/locales";
import { editableYaml } from "@/lib/yaml/document";
import { labTestTexts } from "./lab-files";

type Files = Readonly<Record<string, string>>;

/** The comments and titles in the example's tests, which comments.zh.yaml does not cover. */
const exampleTestTexts: readonly Text[] = [
  {
    en: "Sends deposits to a bank that runs the student's code, and returns its answers.",
    zh: "向运行学生代码的银行发送存款请求，返回银行的回复。",
  },
  { en: "Deposits add up", zh: "存款会累加" },
  { en: "A crash loses nothing", zh: "崩溃不丢账" },
  { en: "A retry counts once", zh: "重试不重复入账" },
  { en: "Other deposits", zh: "其他存款" },
];

/**
 * Reduces our bilingual templates and the example course to a course's languages. It is not meant
 * for other files: it expects comments of one line, and texts in code as `{ en: "…", zh: "…" }`.
 */
export function inLanguages(files: Files, languages: Languages): Files {
  if (languages.length > 1) return files;
  const [locale] = languages;
  const entries = Object.entries(files);
  const comments = entries
    .filter(([file]) => file.endsWith(translationsFile))
    .flatMap(([, text]) => editableYaml(text).toJS() as Text[])
    .concat(exampleTestTexts, labTestTexts);
  const isOtherLanguage = (file: string) =>
    file.split("/").at(-1) === (locale === "en" ? "README.zh.md" : "README.md") ||
    file.endsWith(translationsFile) ||
    (/(^|\/)(en|zh)\.mdx?$/.test(file) && !file.includes(`${locale}.md`));
  const reduce = (file: string, source: string): string => {
    if (file.endsWith(".mdx")) return withoutStamps(source);
    const code = comments.reduce(
      (text, comment) => text.replaceAll(comment.en, comment[locale]),
      source,
    );
    return file.endsWith(".yaml") ? plainYaml(code, locale) : plainCode(code, locale);
  };
  return Object.fromEntries(
    entries
      .filter(([file]) => !isOtherLanguage(file))
      .map(([file, source]) => [file, reduce(file, source)]),
  );
}

/** Replaces each `{ en, zh }` with a plain string, and keeps the layout of everything else. */
function plainYaml(source: string, locale: Locale): string {
  let result = "";
  let copied = 0;
  visit(editableYaml(source), {
    Pair(_, { key, value }) {
      if (!isScalar(key) || !isMap(value) || !value.has("en") || !value.has("zh")) return;
      const rangeOf = (node: unknown) => (isNode(node) && node.range) || [0, 0];
      const [from, to] = rangeOf(value.get(locale, true));
      result += `${source.slice(copied, rangeOf(key)[1])}: ${source.slice(from, to)}`;
      copied = rangeOf(value.flow ? value : value.items.at(-1)?.value)[1];
    },
  });
  return result + source.slice(copied);
}

function plainCode(source: string, locale: Locale): string {
  return source.replace(
    /\{\s*en: ("[^"]*"|\w+),\s*zh: ("[^"]*"|\w+),?\s*\}/g,
    locale === "en" ? "$1" : "$2",
  );
}

/** Removes `translated`, and the comment above it, from a lesson's front matter. */
function withoutStamps(source: string): string {
  const { yaml } = splitFrontMatter(source);
  if (yaml === null) return source;
  return source.replace(yaml, () => yaml.replace(/(\n#.*)?\ntranslated:.*(\n .*)*/, ""));
}
