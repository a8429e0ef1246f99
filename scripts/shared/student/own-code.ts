/** Brings the student's code from their account into a lab's folder. */
import path from "node:path";
import type { LabManifest } from "@/lib/contract/lab";
import { readText } from "@/lib/files";
import {
  type AccountSource,
  chooseOwnCode,
  isSameText,
  loadAccountVersions,
  type OwnCode,
} from "@/lib/student-folder/own-code";
import { listStarters } from "@/lib/student-folder/repository";
import { ask, type Login } from "./site";

export async function fetchOwnCode(
  account: Login,
  lab: LabManifest,
  wanted?: AccountSource,
): Promise<OwnCode | undefined> {
  const versions = await loadAccountVersions((route) => ask(account, route), lab.id);
  return chooseOwnCode(versions, listStarters(lab), wanted);
}

/** Lists the editable files in a folder that are not as in this version of the code. */
export function listDiffering(folder: string, lab: LabManifest, code: OwnCode): string[] {
  const starters = listStarters(lab);
  return Object.keys(starters[0] ?? {}).filter((file) => {
    const text = readText(path.join(folder, file));
    const expected = file in code.files ? [code.files] : starters;
    return !expected.some((files) => isSameText(text, files[file]));
  });
}
