import { existsSync, readdirSync } from "node:fs";
import path from "node:path";
import { parse } from "yaml";
import { readText } from "./files";

/** In a lab's folder, and in labs/api: what the comments there say in Chinese. */
export const translationsFile = "comments.zh.yaml";

export interface Translation {
  readonly en: string;
  /** Empty while nobody has written it. */
  readonly zh: string;
}

/** By a file's text. Every lab's build asks for all files, and parsing YAML is slow. */
const parsed = new Map<string, readonly Translation[]>();

export function readTranslations(folder: string): readonly Translation[] {
  const file = path.join(folder, translationsFile);
  const text = existsSync(file) ? readText(file) : undefined;
  if (text === undefined) return [];
  const list = parsed.get(text) ?? (parse(text) as readonly Translation[] | null) ?? [];
  parsed.set(text, list);
  return list;
}

/** Everything that is translated, by the English. Labs share files, and so texts. */
export function allTranslations(root: string): ReadonlyMap<string, string> {
  const labs = path.join(root, "labs");
  return new Map(
    readdirSync(labs)
      .sort()
      .flatMap((lab) => readTranslations(path.join(labs, lab)))
      .filter(({ zh }) => zh)
      .map(({ en, zh }) => [en, zh]),
  );
}
