import { existsSync, readdirSync } from "node:fs";
import path from "node:path";
import type { LabKit } from "@/lib/content/read/lab-kit";
import type { LabManifest } from "@/lib/contract/lab";
import { studentFileName } from "@/lib/contract/module-ids";
import type { SourceFiles } from "@/lib/contract/report";
import { limits } from "@/lib/grader/compile/limits";
import { readText, writeFileAtomic } from "@/lib/files";
import { listLabFiles, testsFolder, tutorFile } from "@/lib/student-folder/lab-files";
import { root } from "../../launcher/root.mjs";
import { readSubmission } from "../grading/files";
import { message, Refusal } from "./messages";
import { writeTestCopies } from "./test-copies";
import { writeTutorFile } from "./tutor-file";

export const testsOf = (folder: string): string => path.join(folder, testsFolder);

export function labIn(folder: string): LabManifest | undefined {
  const ids = existsSync(testsOf(folder)) ? readdirSync(testsOf(folder)) : [];
  const id = ids.find((name) => !name.startsWith("."));
  const text = id && readText(path.join(testsOf(folder), id, "manifest.json"));
  return text ? (JSON.parse(text) as LabManifest) : undefined;
}

/** The default folder of `get`. It is the current one if that holds the lab, and no copy of it. */
export function labFolderFrom(current: string, lab: string): string {
  const below = path.join(current, lab);
  return !existsSync(below) && labIn(current)?.id === lab ? current : below;
}

/**
 * Puts a lab into a folder, or brings the one there up to date.
 * @param draft the student's code from the site, used in place of the starter
 * @returns the student's files that were there already, which are never touched
 */
export function writeLab(folder: string, kit: LabKit, draft: SourceFiles = {}): string[] {
  const { manifest: lab, locale } = kit;
  const present = labIn(folder);
  if (present && present.id !== lab.id)
    throw new Refusal(message("otherLab", { folder, lab: present.id }));
  // The names come from a server, which must not choose where on this computer files go.
  const unsafe = [lab.id, lab.bundles.full, ...lab.files.map((file) => file.path)].find(
    (name) => !/^[\w-]+(\/[\w-]+)*$/.test(name) && !studentFileName.test(name),
  );
  if (unsafe !== undefined)
    throw new Error(`The lab has a file with an invalid name: ${JSON.stringify(unsafe)}`);

  writeTestCopies(folder, kit);
  const kept: string[] = [];
  for (const file of listLabFiles(kit, { draft, program: findProgram(folder) })) {
    const target = path.join(folder, file.path);
    const isKept = file.owner === "student" || (file.owner === "lab" && !present);
    if (isKept && existsSync(target)) kept.push(file.path);
    else writeFileAtomic(target, file.text);
  }
  if (!writeTutorFile(folder, lab.title, locale)) kept.push(tutorFile);
  return kept;
}

/** A relative path keeps working when the lab is moved together with the installed package. */
function findProgram(folder: string): string {
  const launcher = path.relative(folder, path.join(root, "scripts", "reconcile.mjs"));
  if (path.isAbsolute(launcher)) return launcher;
  return `\${workspaceFolder}/${launcher.replaceAll(path.sep, "/")}`;
}

export function requireLab(folder: string): LabManifest {
  const lab = labIn(folder);
  if (!lab) throw new Refusal(message("noLabHere", { folder }));
  return lab;
}

export function codeIn(folder: string, lab: LabManifest): SourceFiles {
  return readSubmission(lab, [folder], limits.fileBytes, folder);
}
