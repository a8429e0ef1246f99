/** Copies of a Vitest lab's visible tests, for the student to read. Only their bundle runs. */
import { rmSync } from "node:fs";
import path from "node:path";
import type { LabKit } from "@/lib/content/read/lab-kit";
import type { TestLine } from "@/lib/contract/test-sources";
import { readText, writeFileAtomic } from "@/lib/files";
import { copiesFolder } from "@/lib/student-folder/lab-files";
import { typedPath } from "../typed-path";
import { message } from "./messages";
import type { Terminal } from "./terminal";

const linesFile = `${copiesFolder}/.lines.json`;

export function writeTestCopies(folder: string, { testSources }: LabKit): void {
  const { files = [], declarations } = testSources ?? {};
  // The names come from a server, which must not choose where on this computer files go.
  const unsafe = files.find((file) => file.path.split(/[\\/]/).includes(".."));
  if (unsafe)
    throw new Error(`The lab has a test with an invalid name: ${JSON.stringify(unsafe.path)}`);
  rmSync(path.join(folder, copiesFolder), { recursive: true, force: true });
  for (const file of files) writeFileAtomic(path.join(folder, copiesFolder, file.path), file.text);
  if (declarations) writeFileAtomic(path.join(folder, linesFile), JSON.stringify(declarations));
}

/** Prints the line on which a test starts, if the folder has a copy of it. */
export function printTestLine(terminal: Terminal, folder: string, test: string | undefined): void {
  const text = readText(path.join(folder, linesFile));
  if (!test || !text) return;
  const at = (JSON.parse(text) as Record<string, TestLine>)[test];
  if (!at) return;
  const file = path.relative(typedPath(), path.join(folder, copiesFolder, at.path));
  terminal.say(message("testAt", { place: `${file}:${at.line}` }));
}
