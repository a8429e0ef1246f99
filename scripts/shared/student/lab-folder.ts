import { existsSync, readdirSync, rmSync } from "node:fs";
import path from "node:path";
import type { KitLab, LabKit } from "@/lib/content/read/lab-kit";
import { studentFileName } from "@/lib/contract/module-ids";
import { listEditable } from "@/lib/contract/partial-solution";
import type { SourceFiles } from "@/lib/contract/report";
import { limits } from "@/lib/grader/compile/limits";
import type { Text } from "@/lib/contract/text";
import { readBytes, readText, writeFileAtomic } from "@/lib/files";
import { copiesFolder, listLabFiles, testsFolder, tutorFile } from "@/lib/student-folder/lab-files";
import { draftsFolder, isGenerated, labsFolder } from "@/lib/student-folder/readme";
import { root } from "../../launcher/root.mjs";
import { readSubmission } from "../grading/files";
import { listEditedGivenFiles } from "./given-files";
import { message, Refusal } from "./messages";
import { updateWithNotes } from "./notes";
import { writeTutorFile } from "./tutor-file";

export const testsOf = (folder: string): string => path.join(folder, testsFolder);

export function labIn(folder: string): KitLab | undefined {
  const ids = existsSync(testsOf(folder)) ? readdirSync(testsOf(folder)) : [];
  const id = ids.find((name) => !name.startsWith("."));
  const text = id && readText(path.join(testsOf(folder), id, "manifest.json"));
  return text ? (JSON.parse(text) as KitLab) : undefined;
}

/** Whether `get --all` or a track's download has made this folder. */
export function isRepository(folder: string): boolean {
  // Somebody else's README may be in any encoding.
  return isGenerated(new TextDecoder().decode(readBytes(path.join(folder, "README.md"))));
}

/** The default folder of `get`. A new lab goes beside the others, where `cluster` and `run` look for it. */
export function labFolderFrom(current: string, lab: string): string {
  const below = path.join(current, lab);
  if (existsSync(below)) return below;

  const present = labIn(current)?.id;
  if (present === lab) return current;
  const isInLab = present === path.basename(current);
  const repository = isInLab ? path.resolve(current, "..", "..") : current;
  if (!isRepository(repository)) return isInLab ? path.join(path.dirname(current), lab) : below;

  const inLabs = path.join(repository, labsFolder, lab);
  const inDrafts = path.join(repository, draftsFolder, lab);
  return !existsSync(inLabs) && existsSync(inDrafts) ? inDrafts : inLabs;
}

/** Throws unless the lab can be written to this folder. */
export function checkDestination(
  folder: string,
  { manifest: lab, testSources }: Pick<LabKit, "manifest" | "testSources">,
): void {
  const present = labIn(folder);
  if (present && present.id !== lab.id)
    throw new Refusal(message("otherLab", { folder, lab: present.id }));

  // The names come from a server, which must not choose where on this computer files go.
  const unsafe =
    [lab.id, lab.bundles.full, ...lab.files.map((file) => file.path)].find(
      (name) => !/^[\w-]+(\/[\w-]+)*$/.test(name) && !studentFileName.test(name),
    ) ?? testSources.files.find((file) => file.path.split(/[\\/]/).includes(".."))?.path;
  if (unsafe !== undefined)
    throw new Error(`The lab has a file with an invalid name: ${JSON.stringify(unsafe)}`);
}

/**
 * Puts a lab into a folder, or brings the one there up to date. It changes no file of the student's.
 * @returns what to tell the student about the files besides their code
 */
export function writeLab(
  folder: string,
  kit: LabKit,
  options: Omit<Parameters<typeof listLabFiles>[1], "program">,
): Text[] {
  checkDestination(folder, kit);
  const { manifest: lab, locale } = kit;
  const present = labIn(folder);
  const edited = present ? listEditedGivenFiles(folder, present) : [];

  rmSync(path.join(folder, copiesFolder), { recursive: true, force: true });
  const kept: string[] = [];
  const notices: Text[] = [];
  for (const file of listLabFiles(kit, { ...options, program: findProgram(folder) })) {
    const target = path.join(folder, file.path);
    const isKept =
      file.owner === "student" ||
      (file.owner !== "tools" && !present) ||
      edited.includes(file.path);
    if (isKept && existsSync(target)) kept.push(file.path);
    else if (file.owner === "both") notices.push(...updateWithNotes(folder, file));
    else writeFileAtomic(target, file.text);
  }
  if (!writeTutorFile(folder, lab.title, locale)) kept.push(tutorFile);

  const others = present ? [] : kept.filter((file) => !listEditable(lab).includes(file));
  if (others.length > 0) notices.push(message("kept", { files: others.join(", ") }));
  return notices;
}

/** A relative path keeps working when the lab is moved together with the installed package. */
function findProgram(folder: string): string {
  const launcher = path.relative(folder, path.join(root, "scripts", "reconcile.mjs"));
  if (path.isAbsolute(launcher)) return launcher;
  return `\${workspaceFolder}/${launcher.replaceAll(path.sep, "/")}`;
}

export function requireLab(folder: string): KitLab {
  const lab = labIn(folder);
  if (!lab) throw new Refusal(message("noLabHere", { folder }));
  return lab;
}

export function codeIn(folder: string, lab: KitLab): SourceFiles {
  const missing = listEditable(lab).filter((file) => !existsSync(path.join(folder, file)));
  if (missing.length > 0) throw new Refusal(message("missingFiles", { files: missing.join(", ") }));
  return readSubmission(lab, [folder], limits.fileBytes, folder);
}
