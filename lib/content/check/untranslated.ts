import type { ContentFiles } from "../files/files";
import { readLanguages } from "../course/languages";
import type { ParsedText } from "../schema/text";
import { warningAt, type ContentIssue } from "../issues/issue";

/**
 * In a bilingual course, warns once about a YAML file that has texts in one language only.
 * @param parsed the file's data, as its schema returned it
 * @param source the text that its author wrote, if the file is generated from that
 */
export async function checkTranslated(
  files: ContentFiles,
  file: string,
  parsed: unknown,
  source?: string,
): Promise<ContentIssue[]> {
  const [first, ...others] = untranslatedIn(parsed);
  if (!first || (await readLanguages(files)).length === 1) return [];
  // The parsed text has curly quotes and no line breaks, so only its beginning is searched for.
  const [beginning = ""] = first.en.slice(0, 20).split(/[‘’“”]/);
  const lines = (source ?? (await files.read(file)) ?? "").split("\n");
  const line = lines.findIndex((each) => each.includes(beginning)) + 1 || 1;
  const subject = others.length > 0 ? `and ${others.length} more are` : "is";
  const message = `"${first.en}" ${subject} not translated. Write { en: …, zh: … }, or for a course in one language, languages: [${first.only}] in course.yaml`;
  return [warningAt("translation-missing", file, line, message)];
}

/** Letters, numbers, units, abbreviations, code and formulas are the same in both languages. */
function hasWords(text: string): boolean {
  const prose = text.replace(/```[^]*?```|`[^`]*`|\$[^$]*\$|\w+\(.*\)/g, "");
  return /\p{Script=Han}|\b(?!(?:min|sec|mol|[Ll]og)\b)[A-Za-z][a-z]{2,}\b|\bNo\b/u.test(prose);
}

function untranslatedIn(value: unknown): ParsedText[] {
  if (typeof value !== "object" || value === null) return [];
  if ("only" in value && "en" in value && "zh" in value)
    return [value as ParsedText].filter(({ en }) => hasWords(en));
  return Object.entries(value).flatMap(([key, each]) =>
    key === "unit" ? [] : untranslatedIn(each),
  );
}
