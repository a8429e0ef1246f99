/** As on the lab's page, a given file is not shown while it is an earlier lab's withheld reference. */
import type { LabKit } from "@/lib/content/read/lab-kit";
import type { SourceFiles } from "@/lib/contract/report";
import { writeWithheldNote } from "@/lib/student-folder/lab-files";
import { ask, type Connection } from "./site";

/** Returns the text that takes the place of each such file: a note, and its types for the editor. */
export async function fetchWithheldFiles(
  connection: Connection,
  { manifest: lab, locale }: LabKit,
): Promise<SourceFiles> {
  if (lab.files.every(({ from }) => from === undefined)) return {};
  const { paths } = await ask<{ paths: string[] }>(connection, `/api/labs/${lab.id}/withheld`);
  if (paths.length === 0) return {};

  // The compiler takes a while to load, and is seldom needed here.
  const { default: ts } = await import("typescript");
  const declare = (file: string) => ts.transpileDeclaration(lab.starter[file] ?? "", {}).outputText;
  return Object.fromEntries(paths.map((file) => [file, writeWithheldNote(locale) + declare(file)]));
}
