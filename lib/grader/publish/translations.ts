import { existsSync, readdirSync } from "node:fs";
import path from "node:path";
import * as z from "zod";
import { digest, readBytes, readText } from "../../files";
import { SavedValue } from "../../files/saved-value";
import { publisherDigest } from "./inputs";
import { parseLabYaml } from "./lab-yaml";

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

const schema = z
  .array(z.strictObject({ en: z.string(), zh: z.string().nullish(), keep: z.boolean().optional() }))
  .nullable();

/** A cache by file content, because parsing YAML is slow. */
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
  const entries = parseLabYaml(schema, file, text) ?? [];
  return entries.map(({ en, zh, keep }) => ({ en, zh: zh ?? "", ...(keep && { keep }) }));
}

/**
 * The translations of all labs, which share files and therefore texts. They are saved in the build's
 * folder, because parsing them would be a sixth of one lab's build.
 */
export function allEntries(root: string, buildDir = path.join(root, "build")): Translation[] {
  const folders = readdirSync(path.join(root, "labs"))
    .sort()
    .map((lab) => path.join(root, "labs", lab))
    .filter((folder) => existsSync(path.join(folder, translationsFile)));
  const digestFiles = () =>
    digest(...folders.map((folder) => readBytes(path.join(folder, translationsFile)) ?? ""));
  const sources = digestFiles();
  const file = path.join(buildDir, "translations.json");
  const saved = new SavedValue<Translation[]>(file, () => digest(publisherDigest(root), sources));
  const earlier = saved.read();
  if (earlier) return earlier;

  const entries = folders.flatMap(readTranslations).filter(({ zh }) => zh);
  if (digestFiles() === sources) saved.write(entries);
  return entries;
}

/** Maps each translated English text to its Chinese. */
export function allTranslations(root: string): ReadonlyMap<string, string> {
  return new Map(allEntries(root).map(({ en, zh }) => [en, zh]));
}
