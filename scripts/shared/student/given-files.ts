/** The page cannot edit a lab's given files, but an editor can. Tests and submissions use the lab's own. */
import path from "node:path";
import type { KitLab } from "@/lib/content/read/lab-kit";
import { declarationsNote } from "@/lib/contract/borrowed-files";
import { sameCode } from "@/lib/contract/stage-code";
import { isSameText } from "@/lib/contract/starter-changes";
import type { Text } from "@/lib/contract/text";
import { readText } from "@/lib/files";
import { locales } from "@/lib/i18n/locales";
import { message } from "./messages";

/** Lists the given files whose text in the folder is not one that `get` has written for this lab. */
export function listEditedGivenFiles(folder: string, lab: KitLab, isSame = isSameText): string[] {
  const given = lab.files.flatMap((file) => (file.readonly ? file.path : []));
  return given.filter((file) => {
    const text = readText(path.join(folder, file));
    if (text === undefined) return false;
    if (locales.some((locale) => text.startsWith(declarationsNote[locale]))) return false;
    const { en = lab.starter[file], zh = lab.translated.zh[file] } =
      lab.borrowed?.[file]?.source ?? {};
    return !isSame(text, en) && !isSame(text, zh);
  });
}

/** Returns a warning if a given file has other code. Comments and formatting need none. */
export function describeIgnoredEdits(folder: string, lab: KitLab): Text | undefined {
  const files = listEditedGivenFiles(folder, lab, sameCode);
  return files.length > 0 ? message("ignoredEdits", { files: files.join(", ") }) : undefined;
}
