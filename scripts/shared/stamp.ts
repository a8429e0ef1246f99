import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { stringify } from "yaml";
import { diskFiles } from "@/lib/content/files/files";
import { splitFrontMatter } from "@/lib/content/files/front-matter";
import { textFileNames } from "@/lib/content/files/text-file";
import { readProject, type Project } from "@/lib/content/read/project";
import { projectPath, projectRoot } from "@/lib/content/files/root";
import { readText, readUtf8 } from "@/lib/files";
import { findConflictLine, resolveStampConflicts } from "./stamp-merge";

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
  const read = () => readProject(diskFiles(projectRoot()), [lesson]);
  const project = await read();
  const hadConflicts = clearConflicts(listTexts(project, lesson));
  const { lessons, known } = hadConflicts ? await read() : project;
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

/** The files of a lesson's texts, including those that cannot be parsed. */
function listTexts({ manifest, languages }: Project, lesson: string): string[] {
  const entry = manifest.modules.flatMap(({ lessons }) => lessons).find(({ id }) => id === lesson);
  if (!entry) return [];

  return languages
    .flatMap((locale) => textFileNames(`content/${entry.path}`, locale))
    .filter((file) => existsSync(projectPath(file)));
}

/**
 * Resolves the merge conflicts in these files' stamps, and returns whether there were any.
 * @throws StampRefused if a file has another conflict. It then changes nothing
 */
export function clearConflicts(files: readonly string[]): boolean {
  const changes = files.flatMap((file) => {
    const text = readUtf8(projectPath(file));
    const line = findConflictLine(text);
    if (line !== undefined) {
      throw new StampRefused(
        `${file}:${line} has a merge conflict. Resolve it, then run this again. You can leave the conflicts in the stamps.`,
      );
    }

    const resolved = resolveStampConflicts(text);
    return resolved === text ? [] : [{ file, resolved }];
  });

  for (const { file, resolved } of changes) writeFileSync(projectPath(file), resolved);
  return changes.length > 0;
}

/** Replaces `translated` in a file's front matter, or adds it, and leaves everything else as it was typed. */
async function writeStamps(file: string, stamps: Record<string, string>): Promise<void> {
  const text = readText(projectPath(file)) ?? "";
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
