/** A student may write notes into a lab's instructions and hints, and an update keeps them. */
import path from "node:path";
import { isSameText, toUnixLines } from "@/lib/contract/starter-changes";
import type { Text } from "@/lib/contract/text";
import { readText, writeFileAtomic } from "@/lib/files";
import { mergeEdits } from "@/lib/student-folder/edits";
import { type FolderFile, originalsFolder } from "@/lib/student-folder/lab-files";
import { message } from "./messages";

/** @returns what to tell the student, if their notes could not be merged */
export function updateWithNotes(folder: string, file: FolderFile): Text[] {
  const target = path.join(folder, file.path);
  const originalFile = path.join(folder, originalsFolder, file.path);
  const local = readText(target) ?? file.text;
  const original = readText(originalFile);
  const notices: Text[] = [];

  // Without the original, notes cannot be told from the lab's earlier text.
  if (original === undefined && !isSameText(local, file.text)) {
    const copy = `.reconcile/${file.path}.bak`;
    writeFileAtomic(path.join(folder, copy), local);
    notices.push(message("notesCopied", { file: file.path, copy }));
  }
  const text =
    original === undefined
      ? file.text
      : mergeEdits(toUnixLines(local), toUnixLines(original), toUnixLines(file.text));
  if (text === undefined) return [message("notesConflict", { file: file.path })];

  writeFileAtomic(target, text);
  writeFileAtomic(originalFile, file.text);
  return notices;
}
