/** Brings the student's code from their account into a lab's folder. */
import path from "node:path";
import type { KitLab } from "@/lib/content/read/lab-kit";
import { listEditable } from "@/lib/contract/partial-solution";
import { editedFiles, isSameText } from "@/lib/contract/starter-changes";
import { readText } from "@/lib/files";
import {
  type AccountSource,
  chooseOwnCode,
  loadAccountVersions,
  type OwnCode,
} from "@/lib/student-folder/own-code";
import { ask, type Login } from "./site";

export async function fetchOwnCode(
  account: Login,
  lab: KitLab,
  wanted?: AccountSource,
): Promise<OwnCode | undefined> {
  const versions = await loadAccountVersions((route) => ask(account, route), lab.id);
  return chooseOwnCode(versions, lab, wanted);
}

/** Lists the editable files in a folder that are not as in this version of the code. */
export function listDiffering(folder: string, lab: KitLab, code: OwnCode): string[] {
  const texts = listEditable(lab).map((file) => [file, readText(path.join(folder, file)) ?? ""]);
  const edited = editedFiles({ files: Object.fromEntries(texts) }, lab);
  return listEditable(lab).filter((file) => !isSameText(edited[file], code.files[file]));
}
