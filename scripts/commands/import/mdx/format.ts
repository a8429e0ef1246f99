/** Decides whether a note becomes an MDX lesson, and prepares its text for that. */
import { splitFrontMatter } from "@/lib/content/files/front-matter";
import type { Dialect } from "@/lib/content/schema/dialects";
import type { Skipped } from "../findings";
import type { NoteFile } from "../source/page";
import { entriesAt, parseData, type Settings } from "../source/settings";
import { withoutCodeBlocks, type Template } from "../text/template";
import { repairMdx, unfence } from "./parse";
import type { Project } from "./project";
import { simplifyMdx } from "./simplify";

/** Matches an import or an export. The import of Docusaurus' tabs does not count. */
const importOrExport =
  /^import\s+(?:[\w$]+[\s,]+)?(?:[{*][^"']*)?(?:from\s*)?["'](?!@theme\/Tab)|^export (?:const|default|function) /m;
/** Matches a component other than tabs and details, `={require(…)}`, or `{frontMatter.…}`. */
const otherJavaScript =
  /<(?!Tab|Details)[A-Z][\w.]*(?:\s[^<>]*)?\/>|<\/(?!Tab|Details)[A-Z]|=\{require\(|\{\s*frontMatter\./;

/**
 * The note's text as MDX, or undefined if the note is Markdown. Docusaurus also reads `.md` as
 * MDX, but the lesson needs that only for JavaScript.
 * @param isPartial a partial of Docusaurus is always MDX, because a `.md` one would lose its dialect
 */
export function toMdx(
  body: string,
  template: Template,
  { project, dialect, isPartial }: { project: Project; dialect: Dialect; isPartial: boolean },
): string | Skipped | undefined {
  const { file } = template.page;
  const prose = dialect === "docusaurus" ? withoutCodeBlocks(unfence(body)) : "";
  const mustBeMdx =
    /\.mdx$/i.test(file) || importOrExport.test(prose) || (isPartial && dialect === "docusaurus");
  if (!mustBeMdx && !otherJavaScript.test(prose)) return undefined;
  const firstLine = template.page.text.split("\n").length - template.page.body.split("\n").length;
  const repaired = repairMdx(file, body);
  if ("body" in repaired) return simplifyMdx(repaired.body, template, project, dialect);
  const errors = repaired.issues.map(({ line, message }) => `${firstLine + line}: ${message}`);
  return mustBeMdx ? { file, reason: "invalid", detail: errors.join("; ") } : undefined;
}

/** Other tools read `2021-02-12T16:59:59-6:00` as a time. Here it stays a text, and `Date` needs `-06:00`. */
const shortTimeZone = /(?<=\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d ?[-+])\d:\d\d/g;

/** The fields of a note's front matter that its lesson's code reads, with their types. */
export function findUsedFields({ text, fields }: NoteFile, body: string): Settings {
  // A match has the field's name for `frontmatter.name`. It has none if the code uses the whole
  // object, and then every field counts as used.
  const uses = [...withoutCodeBlocks(body).matchAll(/\bfrontmatter(?:\??\.(\w+)|(?=\s*[}),;[]))/g)];
  if (uses.length === 0) return {};
  const isUsed = ([key]: [string, unknown]) => uses.some(([, name = key]) => name === key);
  // In the fields that the import reads, YAML's `false` is a text, which would switch an answer on.
  const { yaml } = splitFrontMatter(text);
  const typed = yaml === null ? fields : parseData(yaml.replace(shortTimeZone, "0$&"));
  return Object.fromEntries(entriesAt(typed).filter(isUsed));
}
