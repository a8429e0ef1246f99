import { readFileSync, writeFileSync } from "node:fs";
import { stringify } from "yaml";
import { diskFiles } from "@/lib/content/files/files";
import { splitFrontMatter } from "@/lib/content/files/front-matter";
import { readProject } from "@/lib/content/read/project";
import { projectPath, projectRoot } from "@/lib/content/files/root";

export class StampRefused extends Error {}

export interface Stamped {
  readonly file: string;
  readonly sections: number;
}

/** Writes the hash of each section of a lesson's source into its translations, or of the sections named. Undefined if there is no such lesson, and "untranslated" if it has only one language. */
export async function stampTranslation(
  lesson: string,
  only: readonly string[] = [],
): Promise<Stamped[] | "untranslated" | undefined> {
  const { lessons, known } = await readProject(diskFiles(projectRoot()), [lesson]);
  const folder = lessons.get(lesson);
  if (folder === undefined) return undefined;
  if (folder.written.length === 1) return "untranslated";
  const stamped: Stamped[] = [];
  for (const translation of Object.values(folder.documents)) {
    const source = folder.documents[translation.frontMatter.source ?? "en"];
    if (!source || source.locale === translation.locale) continue;
    if (known.inherited?.has(translation.file)) {
      throw new StampRefused(
        `The translation of "${lesson}" is the built-in one. To edit and stamp it, first run: npm run override -- ${lesson} ${translation.locale}`,
      );
    }
    const unknown = only.find((id) => !Object.hasOwn(source.stamps, id));
    if (unknown !== undefined) {
      throw new StampRefused(
        `The lesson "${lesson}" has no section "${unknown}". Name one lesson at a time. Its sections: ${Object.keys(source.stamps).join(", ")}.`,
      );
    }
    const missing = new Set(folder.translations[translation.locale]?.missing.map(({ id }) => id));
    const stamps = Object.entries(source.stamps).flatMap(([id, hash]) => {
      if (missing.has(id)) return [];
      if (only.length === 0 || only.includes(id)) return [[id, hash] as const];
      const previousHash = new Map(Object.entries(translation.frontMatter.translated ?? {})).get(
        id,
      );
      return previousHash ? [[id, previousHash] as const] : [];
    });
    await writeStamps(translation.file, Object.fromEntries(stamps));
    stamped.push({ file: translation.file, sections: stamps.length });
  }
  return stamped;
}

/** Replaces `translated` in a file's front matter, or adds it, and leaves everything else as it was typed. */
async function writeStamps(file: string, stamps: Record<string, string>): Promise<void> {
  const text = (await diskFiles(projectRoot()).read(file)) ?? "";
  const { yaml, toml, yamlLine } = splitFrontMatter(text);
  if (toml !== undefined) {
    throw new StampRefused(
      `${file} has TOML front matter, and stamps need YAML. Rewrite it between two lines of ---.`,
    );
  }
  const field = stringify({ translated: stamps }, { lineWidth: 0 });
  const fields = `${yaml ?? ""}\n`;
  // Blank lines and comments belong to the field only if more of its lines follow.
  const translatedField = /^translated:.*\n(?:(?:(?:#.*)?\n)*[ \t}].*\n)*/m;
  const updated = translatedField.test(fields)
    ? fields.replace(translatedField, () => field)
    : `${fields}${field}`.trimStart();
  const lines = text.split("\n");
  const end = yamlLine - 1 + (yaml ? yaml.split("\n").length : 0);
  const stamped =
    yaml === null
      ? `---\n${field}---\n\n${text}`
      : [...lines.slice(0, yamlLine - 1), updated.trimEnd(), ...lines.slice(end)].join("\n");
  const fromWindows = readFileSync(projectPath(file)).includes("\r\n");
  writeFileSync(projectPath(file), fromWindows ? stamped.replaceAll("\n", "\r\n") : stamped);
}
