import { writeFileSync } from "node:fs";
import path from "node:path";
import { Document } from "yaml";
import { starterPath, type LabDefinition } from "@/lib/contract/lab";
import { commentTexts } from "@/lib/grader/publish/comments";
import { readText } from "@/lib/files";
import { messageTexts } from "@/lib/grader/publish/messages";
import {
  readTranslations,
  translationsFile,
  type Translation,
} from "@/lib/grader/publish/translations";

type Lab = Pick<LabDefinition, "id" | "files">;

const fileHeader = ` What the comments that students read say in Chinese. \`npm run generate\` adds what is new, with an empty \`zh\`, and removes what is
 gone. A text may be of any length: it is broken into the lines that the English has.`;

/** A comment that already has Chinese in it needs no translation. */
const hasChinese = (text: string) => /\p{Script=Han}/u.test(text);

export function commentsFile(list: readonly Translation[]): string {
  const document = new Document(list);
  document.commentBefore = fileHeader;
  return document.toString({ lineWidth: 0 });
}

/** The texts of all comments and exceptions that students read, by the folder below labs/ that they belong to. Each is in one folder only. */
function textsByFolder(
  root: string,
  labs: readonly Lab[],
  apiTypes: string,
): Map<string, string[]> {
  const texts = new Map<string, string[]>([["api", commentTexts(apiTypes)]]);
  const known = new Set(texts.get("api"));
  const starters = new Set(
    labs.flatMap((lab) => lab.files.map((file) => path.posix.join(lab.id, starterPath(file)))),
  );
  const solutions = labs.flatMap(({ id, files }) =>
    ["solution", "alternative"].flatMap((folder) =>
      files.flatMap((file) => (file.readonly ? [] : [path.posix.join(id, folder, file.path)])),
    ),
  );
  for (const file of new Set([...[...starters].sort(), ...solutions])) {
    const [folder = ""] = file.split("/");
    const source = readText(path.join(root, "labs", file)) ?? "";
    // Students only read the solutions, so they never see an exception from one.
    const messages = starters.has(file) ? messageTexts(source) : [];
    const newTexts = [...new Set([...commentTexts(source), ...messages])].filter(
      (text) => !known.has(text),
    );
    for (const text of newTexts) known.add(text);
    texts.set(folder, [...(texts.get(folder) ?? []), ...newTexts]);
  }
  return texts;
}

/** Brings the lists of translations up to date with the comments. Returns those that it wrote, below labs/. */
export function writeCommentTexts(root: string, labs: readonly Lab[], apiTypes: string): string[] {
  const written: string[] = [];
  for (const [folder, texts] of textsByFolder(root, labs, apiTypes)) {
    const file = path.join(root, "labs", folder, translationsFile);
    const known = new Map(
      readTranslations(path.dirname(file)).map((entry) => [entry.en, entry] as const),
    );
    const list: Translation[] = texts.flatMap(
      (en) => known.get(en) ?? (hasChinese(en) ? [] : { en, zh: "" }),
    );
    const text = commentsFile(list);
    if (list.length === 0 || readText(file) === text) continue;
    writeFileSync(file, text);
    written.push(path.posix.join(folder, translationsFile));
  }
  return written;
}

/** Texts that a student reads in English although the page is Chinese, as `folder: text`. */
export function listUntranslatedTexts(
  root: string,
  labs: readonly Lab[],
  apiTypes: string,
): string[] {
  return [...textsByFolder(root, labs, apiTypes)].flatMap(([folder, texts]) => {
    const known = new Map(
      readTranslations(path.join(root, "labs", folder)).map(({ en, zh }) => [en, zh] as const),
    );
    return texts
      .filter((text) => !known.get(text) && !hasChinese(text))
      .map((text) => `${folder}: ${text}`);
  });
}
