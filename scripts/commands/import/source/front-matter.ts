/** Reads the front matter of other tools, in YAML, TOML or JSON. */
import { isUnpublishingField } from "@/lib/content/files/draft-mark";
import { splitFrontMatter } from "@/lib/content/files/front-matter";
import {
  getSetting,
  isOff,
  isOn,
  isSettings,
  parseSettings,
  textAt,
  textsAt,
  type Settings,
} from "./settings";

export interface ForeignFrontMatter {
  readonly fields: Settings;
  /** The text after the front matter. */
  readonly body: string;
}

/** Matches YAML between `---` lines (the second may be `...`), or TOML between `+++` lines. */
const frontMatter =
  /^\s*(?:---[ \t]*\n(?<yaml>(?:.*\n)*?)(?:---|\.\.\.)|\+\+\+[ \t]*\n(?<toml>(?:.*\n)*?)\+\+\+)[ \t]*(?=\n|$)/;
/** Matches `name: value` or `name = value`. The groups are the name, the quote and the value. */
const fieldLine = /^([\p{L}\d_-]+)[ \t]*[:：=][ \t]*(["']?)(.*?)\2[ \t]*(?: #.*)?$/gmu;

export function readFrontMatter(text: string): ForeignFrontMatter {
  const match = frontMatter.exec(text);
  const { yaml, toml } = match?.groups ?? {};
  const source = yaml ?? toml ?? "";
  const valid = validFields(source, yaml === undefined ? "toml" : "yaml");
  const fields = valid ?? looseFields(source);
  // Two horizontal rules around ordinary text are not front matter.
  const isText = source.trim() !== "" && !/^[^\s#*>].*[:：=]/m.test(source);
  const { yaml: read, toml: readToml } = splitFrontMatter(text);
  const isProse = !valid && read === null && readToml === undefined && !unpublishedBy(fields);
  if (!match || isText || isProse) return unfencedFrontMatter(text) ?? { fields: {}, body: text };
  return { fields, body: text.slice(match[0].length + 1) };
}

/** Hugo's JSON on one line or several, Hexo's JSON, and Hexo's YAML without its first `---`. */
const unfenced = [
  /^\s*\{(?<json>.*)\}[ \t]*(?=\n|$)/,
  /^\s*\{(?<json>[^]*?\n)\}[ \t]*(?=\n|$)/,
  /^\s*(?:;;;\n\s*)?(?<json>"[^]*?\n);;;[ \t]*(?=\n|$)/,
  /^\s*(?<yaml>[\w-]+:.*\n(?:(?:\n*[\w-]+:.*|[ \t].*|- .*)\n)*)\n*-{3,}[ \t]*(?=\n|$)/,
];

/** Ordinary text can have the same form, so one of the usual fields must be there. */
function unfencedFrontMatter(text: string): ForeignFrontMatter | undefined {
  for (const form of unfenced) {
    const match = form.exec(text);
    if (!match) continue;
    const { json, yaml } = match.groups ?? {};
    const source = yaml ?? `{${json}}`;
    const fields =
      validFields(source, "yaml") ?? looseFields(source.replace(/^[ \t{]*"|"(?=:)|,$/gm, ""));
    const hasUsualField = /(?:^|")(?:title|date|layout)"? *:/m.test(source);
    if (hasUsualField || unpublishedBy(fields))
      return { fields, body: text.slice(match[0].length + 1) };
  }
  return undefined;
}

/** Front matter with a syntax error may still mark its note as a draft. */
function looseFields(source: string): Settings {
  return Object.fromEntries(
    [...source.matchAll(fieldLine)].map(([, name = "", , value]) => [name, value]),
  );
}

function validFields(source: string, format: "yaml" | "toml"): Settings | undefined {
  const fields = parseSettings(source, format);
  return isSettings(fields) ? fields : undefined;
}

/** The field that keeps a note from readers, such as `draft: true`. It counts in any tool's notes. */
export function unpublishedBy(fields: Settings): string | undefined {
  for (const [key, value] of Object.entries(fields)) {
    const name = key.toLowerCase();
    const text = textAt(value) ?? "";
    if (isUnpublishingField(name, text)) return name === "password" ? name : `${name}: ${text}`;
  }
  return undefined;
}

const privateWord =
  /^#?(?:drafts?|private|hidden|secret|confidential|internal|protected|encrypt(?:ed)?|unpublished|wip|(?:staff|instructors?|teachers?)(?:[-_ ]?only)?|草稿|私密)$/i;

/** A note about Kubernetes may well have the tag "secret". A slash begins a nested tag. */
const privateTag = /^#?(?:drafts?|private|草稿|私密)(?:\/|$)/i;

/** The fields that suggest that a note is private, although no tool that we know reads them like that. */
export function listPrivateHints(fields: Settings): string[] {
  return Object.entries(fields).flatMap(([key, value]) => {
    const text = textAt(value);
    // These keys also take other values, as in `instructor: Ada Lin` or `secret: db-password`.
    const isSet = /^(?:draft|private|hidden)$/i.test(key) ? text && !isOff(value) : isOn(value);
    if (isSet && privateWord.test(key.replace(/^is[-_]?/i, ""))) return `${key}: ${text}`;

    const isAboutReaders = /^(?:status|state|visibility|access|audience|publish)$/i.test(key);
    const hint = isAboutReaders ? privateWord : /^tags?$/i.test(key) && privateTag;
    const words = hint ? textsAt(value).filter((each) => hint.test(each)) : [];
    return words.map((word) => `${key}: ${word}`);
  });
}

/** These come from Just the Docs, vitepress-sidebar, and Hugo's themes Book, Docsy, Geekdoc and Hextra. */
const hidingFlags = [
  "nav_exclude",
  "exclude",
  "hide",
  "bookHidden",
  "toc_hide",
  "geekdocHidden",
  "sidebar.exclude",
];

/** The field that keeps a page out of its site's navigation. Other pages may still include its text. */
export function hidingField(fields: unknown): string | undefined {
  const flag = hidingFlags.find((name) => isOn(getSetting(fields, ...name.split("."))));
  if (flag) return `${flag}: true`;
  const names = ["display", "sidebar_class_name"];
  const name = names.find((each) => isHidingClass(textAt(fields, each)));
  return name && `${name}: ${textAt(fields, name)}`;
}

/** Docusaurus has no setting that hides an item of a sidebar, so its authors use a class. */
export const isHidingClass = (names = ""): boolean =>
  /(?<!overflow-(?:[xy]-)?)hidden|(?<![a-z])hide|d-none/i.test(names);
