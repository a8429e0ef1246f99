/** A student may write notes into a lab's instructions and hints, and an update keeps them. */
import path from "node:path";
import { isSameText, toUnixLines } from "@/lib/contract/starter-changes";
import { readText, writeFileAtomic } from "@/lib/files";
import { mergeEdits } from "@/lib/student-folder/edits";
import { type FolderFile, originalsFolder } from "@/lib/student-folder/lab-files";

/** @returns false if the student and the lab have changed the same lines, so that the file stays */
export function updateWithNotes(folder: string, file: FolderFile): boolean {
  const target = path.join(folder, file.path);
  const originalFile = path.join(folder, originalsFolder, file.path);
  const local = readText(target) ?? file.text;
  const original = readText(originalFile);

  let text: string | undefined = file.text;
  if (original !== undefined)
    text = mergeEdits(toUnixLines(local), toUnixLines(original), toUnixLines(file.text));
  // Without the original, notes cannot be told from the lab's earlier text.
  else if (!isSameText(local, file.text))
    writeFileAtomic(path.join(folder, ".reconcile", `${file.path}.bak`), local);
  if (text === undefined) return false;

  writeFileAtomic(target, text);
  writeFileAtomic(originalFile, file.text);
  return true;
}
