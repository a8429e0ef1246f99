/** The texts of a lab's editable files, in the one form in which a folder and an account are compared. */
import path from "node:path";
import type { KitLab } from "@/lib/content/read/lab-kit";
import { listEditable } from "@/lib/contract/partial-solution";
import type { SourceFiles } from "@/lib/contract/report";
import { editedFiles, toUnixLines } from "@/lib/contract/starter-changes";
import type { DraftText } from "@/lib/contract/work";
import { readText } from "@/lib/files";
import type { FileTexts } from "@/lib/student-folder/update-file";

/** Stands for a file that the student has not edited, whichever starter it has. */
export const unedited = "\0";

/** Has an entry for each editable file. */
export function listTexts(lab: KitLab, text: DraftText | null | undefined): SourceFiles {
  const edited = text ? editedFiles(text, lab) : {};
  return Object.fromEntries(
    listEditable(lab).map((file) => [file, toUnixLines(edited[file] ?? unedited)]),
  );
}

/** Returns the editable files that exist. */
export function readFolderCode(folder: string, lab: KitLab): SourceFiles {
  const texts = listEditable(lab).map((file) => [file, readText(path.join(folder, file))]);
  return Object.fromEntries(texts.filter(([, text]) => text !== undefined)) as SourceFiles;
}

/** One file's texts, with a starter in place of {@link unedited}. */
export function compareFile(
  lab: KitLab,
  file: string,
  { local, incoming, base }: Record<"local" | "incoming" | "base", SourceFiles>,
): FileTexts {
  const starters = [lab.starter[file] ?? "", lab.translated.zh[file] ?? ""];
  // The edits are smallest against the starter in the language that the student began with.
  const ownLines = new Set((local[file] === unedited ? incoming : local)[file]!.split("\n"));
  const [english, chinese] = starters.map(
    (text) => text.split("\n").filter((line) => !ownLines.has(line)).length,
  );
  const spell = (text: string) =>
    text === unedited ? starters[chinese! < english! ? 1 : 0]! : text;
  return {
    local: spell(local[file]!),
    incoming: spell(incoming[file]!),
    base: base[file] === undefined ? undefined : spell(base[file]),
    starters,
  };
}
