/** Recognizes `draft: true`. An unfinished text may not parse, so this reads lines and not YAML. */
import { locales } from "@/lib/i18n/locales";
import type { ContentFiles } from "./files";
import { textFileNames } from "./text-file";

const yes = /^(?:true|yes|y|on|1|是)$/i;
const no = /^(?:false|no|n|off|0|否)$/i;
const empty = /^(?:|null|~)$/i;

/** Matches a YAML, TOML or JSON field with which this or another tool keeps a page unpublished. */
const markField =
  /(^[ \t]*|[{,][ \t]*)["']?(draft|publish(?:ed)?)["']?[ \t]*[:：=](?:[ \t]*\n(?=[ \t]))?[ \t]*["'“]?([^\s"'”,#}]*)/gimu;
const fenced = /^(---|\+\+\+)[-+]*[ \t]*(\n[^]*?)??\n(?:\1|\.\.\.)/;

const topLevelField = /^["']?([\w-]+)["']?[ \t]*[:：=][ \t]*["'“]?([^\s"'”#]*)/gmu;

/** Whether a field of front matter keeps a page from readers, in any tool. */
export function isUnpublishingField(key: string, value: string): boolean {
  return (
    (/^(?:draft|private|hidden|unlisted|headless)$/i.test(key) && yes.test(value)) ||
    (/^(?:published|publish|dg-publish|public)$/i.test(key) && no.test(value)) ||
    (/^(?:status|visibility|publish)$/i.test(key) && /^(?:draft|private|hidden)$/i.test(value)) ||
    (/^password$/i.test(key) && !empty.test(value))
  );
}

function hasPrivateField(frontMatter: string): boolean {
  // Nested fields are about something else, as in `cover.hidden`. In TOML, they follow a [table].
  const [topLevel = ""] = frontMatter.split(/^\[/m, 1);
  const fields = [...topLevel.matchAll(topLevelField)];
  return fields.some(([, key = "", value = ""]) => isUnpublishingField(key, value));
}

export function isMarkedAsDraft(source: string): boolean {
  const text = source.trimStart().replaceAll("\r", "");
  const frontMatter = fenced.exec(text)?.[2];
  if (frontMatter !== undefined && hasPrivateField(frontMatter)) return true;

  // Front matter whose fences are missing or mistyped is the first paragraph.
  const [head = ""] = frontMatter === undefined ? text.split(/\n\s*\n/, 1) : [frontMatter];

  return [...head.matchAll(markField)].some(([, before, key = "", value = ""]) => {
    if (key.toLowerCase() !== "draft") return no.test(value);
    // In what is certainly the field, a value that nobody can read keeps the text private.
    const isField = frontMatter !== undefined && before === "";
    return isField ? !no.test(value) && !empty.test(value) : yes.test(value);
  });
}

/** Whether the front matter has `examOnly: true`, which only questions and missions can have. */
export function isMarkedAsExamOnly(source: string): boolean {
  const frontMatter = fenced.exec(source.trimStart().replaceAll("\r", ""))?.[2] ?? "";
  const fields = [...frontMatter.matchAll(topLevelField)];
  return fields.some(([, key = "", value = ""]) => /^exam[-_]?only$/i.test(key) && yes.test(value));
}

/** One language's mark is enough, even if the course leaves that language out. */
export async function isDraftFolder(files: ContentFiles, folder: string): Promise<boolean> {
  const names = locales.flatMap((locale) => textFileNames(folder, locale));
  const texts = await Promise.all(names.map((file) => files.read(file)));
  return texts.some((text) => isMarkedAsDraft(text ?? ""));
}
