import { existsSync, readdirSync } from "node:fs";
import path from "node:path";
import { isSeq, parseDocument } from "yaml";
import { readText } from "./files";
import { LabError } from "./lab-error";

/** The file, in a lab's folder or in labs/api, with the Chinese comments and exception messages. */
export const translationsFile = "comments.zh.yaml";

export interface Translation {
  readonly en: string;
  /** Empty until it is translated. */
  readonly zh: string;
  /**
   * Shows the English message too, because students must recognize it (upstream's errors, for
   * example).
   */
  readonly keep?: true;
}

/** A cache by file content. Every lab's build reads all files, and parsing YAML is slow. */
const parsed = new Map<string, readonly Translation[]>();

/** @throws LabError if the file is malformed */
export function readTranslations(folder: string): readonly Translation[] {
  const file = path.join(folder, translationsFile);
  const text = existsSync(file) ? readText(file) : undefined;
  if (text === undefined) return [];
  const list = parsed.get(text) ?? parseTranslations(file, text);
  parsed.set(text, list);
  return list;
}

function parseTranslations(file: string, text: string): Translation[] {
  const fault = (position: number, advice: string) =>
    new LabError(`${file}:${text.slice(0, position).split("\n").length}: ${advice}`);
  const garbled = text.search(/[\uFFFD\0]/);
  if (garbled >= 0)
    throw fault(
      garbled,
      "this line is not UTF-8. Open the file in the encoding it was saved in (GBK, UTF-16, …) and save it as UTF-8.",
    );

  const form =
    'each entry must be "- en: …" with "  zh: …" below it, indented with plain spaces. Put double quotes around a text that contains ": " or starts with a character such as ` or [. Inside such quotes, write \\" for a double quote.';
  const { contents, errors } = parseDocument(text);
  if (errors[0]) throw fault(errors[0].pos[0], form);
  if (contents === null) return [];
  if (!isSeq(contents)) throw fault(contents.range[0], form);
  return contents.items.map((item) => {
    const { en, zh, keep, ...others } = (item.toJSON() ?? {}) as Record<string, unknown>;
    const chinese = zh ?? "";
    if (typeof en !== "string" || typeof chinese !== "string" || Object.keys(others).length > 0)
      throw fault(item.range[0], form);
    if (keep !== undefined && typeof keep !== "boolean")
      throw fault(item.range[0], 'write "keep: true", or leave it out.');
    return { en, zh: chinese, ...(keep && { keep }) };
  });
}

/** The translations of all labs, which share files and therefore texts. */
export function allEntries(root: string): Translation[] {
  const labs = path.join(root, "labs");
  return readdirSync(labs)
    .sort()
    .flatMap((lab) => readTranslations(path.join(labs, lab)))
    .filter(({ zh }) => zh);
}

/** Maps each translated English text to its Chinese. */
export function allTranslations(root: string): ReadonlyMap<string, string> {
  return new Map(allEntries(root).map(({ en, zh }) => [en, zh]));
}
