import { existsSync, readdirSync } from "node:fs";
import path from "node:path";
import type { LabKit } from "@/lib/content/read/lab-kit";
import type { LabManifest } from "@/lib/contract/lab";
import { studentFileName } from "@/lib/contract/module-ids";
import type { SourceFiles } from "@/lib/contract/report";
import { limits } from "@/lib/grader/compile/limits";
import { listLabOptions, tsconfigOptions } from "@/lib/grader/compile/options";
import { readText, writeWhole } from "@/lib/files";
import type { Locale } from "@/lib/i18n/locales";
import { root } from "../../launcher/root.mjs";
import { readSubmission } from "../grading/files";
import { launchConfiguration } from "@/lib/student-folder/launch-configuration";
import { plainMarkdown } from "@/lib/student-folder/markdown";
import { message, Refusal } from "./messages";
import { copiesFolder, writeTestCopies } from "./test-copies";
import { tutorFile, writeTutorFile } from "./tutor-file";

/** Where a student's folder keeps its lab's tests, laid out as the grader expects. */
export const testsOf = (folder: string): string => path.join(folder, ".reconcile", "labs");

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
export function writeLab(
  folder: string,
  kit: LabKit,
  locale: Locale,
  draft: SourceFiles = {},
): string[] {
  const { manifest: lab } = kit;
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
  const write = (file: string, text: string, owner: "lab" | "student") => {
    const target = path.join(folder, file);
    if (existsSync(target) && (owner === "student" || !present)) kept.push(file);
    else writeWhole(target, text);
  };
  const starter = locale === "zh" ? lab.translated.zh : lab.starter;
  for (const { path: file, readonly } of lab.files) {
    if (readonly) write(file, starter[file] ?? "", "lab");
    else write(file, draft[file] ?? starter[file] ?? "", "student");
  }
  const instructions = [
    `# ${lab.title[locale]}`,
    message("howToWork")[locale],
    ...(kit.hints ? [message("seeHints")[locale]] : []),
    ...(kit.testSources ? [message("seeTests", { folder: copiesFolder })[locale]] : []),
    plainMarkdown(kit.instructions, locale),
  ];
  write("INSTRUCTIONS.md", instructions.join("\n\n"), "lab");
  if (kit.hints) write("HINTS.md", plainMarkdown(kit.hints, locale), "lab");
  if (!writeTutorFile(folder, lab.title, locale)) kept.push(tutorFile);
  write(".vscode/launch.json", launchConfiguration(findProgram(folder), lab, locale), "student");
  const include = ["**/*.ts", "**/*.mts", "**/*.js", "**/*.mjs", ".reconcile/api.d.ts"];
  write(
    "tsconfig.json",
    JSON.stringify(
      { compilerOptions: { ...tsconfigOptions, ...listLabOptions(lab) }, include },
      null,
      2,
    ),
    "student",
  );
  writeWhole(path.join(folder, ".reconcile", "api.d.ts"), kit.types);
  writeWhole(path.join(testsOf(folder), lab.id, lab.bundles.full), kit.bundle);
  writeWhole(path.join(testsOf(folder), lab.id, "manifest.json"), JSON.stringify(lab));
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
