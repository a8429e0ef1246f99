/** Reads a lesson's front matter, which may have been written for another tool. It never gives an error. */
import { parse as parseToml } from "smol-toml";
import * as z from "zod";
import { warningAt, type ContentIssue } from "../issues/issue";
import { closestId } from "../issues/suggest";
import type { SplitSource } from "../files/front-matter";
import { parseYaml, type ParsedYaml } from "../files/yaml";
import { curlyQuotesAroundCode } from "../schema/curly-quotes";
import { frontMatterSchema, type FrontMatter } from "../schema/lesson";

export interface ReadFrontMatter extends Pick<ParsedYaml<FrontMatter>, "issues" | "lineOf"> {
  readonly value: FrontMatter;
}

/** One top-level key, with the lines that belong to it. */
interface Field {
  readonly key: string;
  readonly text: string;
  readonly line: number;
}

const ownKeys = Object.keys(frontMatterSchema.shape);
/** Matches a value that starts like a YAML mapping: `key: …` or `{ key: …`. */
const mapping = /^(?:\{ *)?[^\s"':-][^\s:]*:\s/;
/**
 * Other tools use these keys for values of another type, such as `source: https://…`. An invalid
 * value gets a warning only if it looks like ours.
 */
const sharedKeys = new Map([
  ["keywords", mapping],
  ["markdown", /^(?!(?:true|false|yes|no|kramdown|redcarpet|rdiscount|maruku|gfm)$)[a-z]+$/i],
  ["source", /^[a-z]{2}(?:-\w+)?$/i],
  ["sources", /\btitle:/],
  ["translated", mapping],
]);
/** Templates leave a field empty, or leave their placeholder in it. */
const unfilled = /^(?:|""|''|\[\]|\{\{.*\}\})$/;
/** Other tools' keys that look like misspellings of ours. */
const lookalikes = /^(?:resources?|keyword|Draft|update|updated.+|sub.+)$/;
/** Other tools write this for an empty field, and our reader would take it for a text. */
const nullField = /^\w+: +(?:null|~) *$/m;
const boldOrLink = /\*\*(\S.*?)\*\*|\[([^\]]*)\]\([^)]*\)/g;

export function readFrontMatter(file: string, split: SplitSource): ReadFrontMatter {
  const { yaml, toml, yamlLine } = split;
  const parsedWhole = yaml?.trim()
    ? parseYaml(frontMatterSchema, yaml, { file, firstLine: yamlLine })
    : undefined;
  if (parsedWhole?.value && !nullField.test(yaml ?? ""))
    return { ...parsedWhole, value: parsedWhole.value };

  // Each field is read by itself, so that one that we cannot read does not take the others with it.
  const fields = fieldsIn(yaml ?? toml ?? "", yamlLine);
  const issues: ContentIssue[] = [];
  const value: FrontMatter = toml === undefined ? {} : fromToml(toml, file, issues);
  for (const field of fields) {
    const warn = (message: string) =>
      issues.push(warningAt("field-invalid", file, field.line, message));
    const isOwn = ownKeys.includes(field.key);
    const suggestedKey =
      isOwn || lookalikes.test(field.key) ? undefined : closestId(field.key, ownKeys);
    if (suggestedKey) warn(`"${field.key}" is ignored. Did you mean "${suggestedKey}"?`);
    // files/draft-mark.ts reads this field, and accepts any value.
    if (field.key === "draft") continue;
    if (isOwn && toml === undefined) Object.assign(value, fromYaml(field, file, issues));
  }
  const lineOf = ([key]: readonly PropertyKey[]) =>
    fields.find((field) => field.key === key)?.line ?? 1;
  return { value, issues, lineOf };
}

function fieldsIn(source: string, firstLine: number): Field[] {
  const lines = source.split("\n");
  const starts = lines.flatMap((line, index) => {
    const key = /^["']?([^\s#"'-][^:：="']*?)["']?\s*[:：=]/.exec(line)?.[1];
    return key === undefined ? [] : { key, index };
  });
  return starts.map(({ key, index }, at) => ({
    key,
    text: lines.slice(index, starts[at + 1]?.index).join("\n"),
    line: firstLine + index,
  }));
}

function fromYaml({ key, text, line }: Field, file: string, issues: ContentIssue[]): FrontMatter {
  if (nullField.test(text)) {
    const message = "title: YAML reads this value as empty. If it is the title, put it in quotes";
    if (key === "title") issues.push(warningAt("field-invalid", file, line, message));
    return {};
  }
  const place = { file, firstLine: line };
  const parsed = parseYaml(frontMatterSchema, text, place);
  if (parsed.value) {
    issues.push(...parsed.issues);
    return parsed.value;
  }
  // The lines below a field's value may be comments.
  const rawValue = text.replace(/^[^:：=]*.|\n#.*/g, "").trim();
  if (unfilled.test(rawValue) || sharedKeys.get(key)?.test(rawValue) === false) return {};
  const day = /^["']?(\d{4}-\d{2}-\d{2})[T ]/.exec(rawValue)?.[1];
  if (key === "updated" && day) return frontMatterSchema.safeParse({ updated: day }).data ?? {};
  // A title or a summary is shown as it was typed, whatever YAML or Markdown would make of it.
  const isProseField = key === "title" || key === "summary";
  const words =
    isProseField && parseYaml(z.object({ [key]: z.string() }), text, place).value?.[key];
  if (words) return { [key]: curlyQuotesAroundCode(words.replace(boldOrLink, "$1$2").trim()) };
  const keepsRawValue = isProseField && !rawValue.includes("\n");
  const problems = parsed.issues.filter(({ code }) => !keepsRawValue || code === "yaml-syntax");
  for (const { code, line, message } of problems) {
    issues.push(
      warningAt(code, file, line, keepsRawValue ? message : `${message}. The field is ignored`),
    );
  }
  return keepsRawValue ? { [key]: curlyQuotesAroundCode(rawValue) } : {};
}

function fromToml(toml: string, file: string, issues: ContentIssue[]): FrontMatter {
  try {
    const fields = Object.entries(parseToml(toml)).map(
      ([key, value]) => frontMatterSchema.safeParse({ [key]: value }).data,
    );
    return Object.assign({}, ...fields) as FrontMatter;
  } catch {
    const message = "the front matter between the lines of +++ is not valid TOML, and is ignored";
    issues.push(warningAt("field-invalid", file, 1, message));
    return {};
  }
}
