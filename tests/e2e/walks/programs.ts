/** The programs that the workspace's walk types. Each has all files that a student writes. */
import path from "node:path";
import { applyPatch, structuredPatch } from "diff";
import type { LabManifest } from "@/lib/contract/lab";
import { openProblemFiles } from "@/lib/contract/open-problem";
import type { SourceFiles } from "@/lib/contract/report";
import { readMutants } from "@/lib/lab-folder/mutants";
import { root } from "@/scripts/launcher/root.mjs";
import { referenceOf } from "../helpers/lab";
import { pick } from "./walk";

export interface Program {
  readonly name: string;
  readonly files: SourceFiles;
  /** The test that catches a mutant. */
  readonly killedBy?: string;
}

const endlessLoop = "\nfor (;;) {}\n";
const unfinished = "\n// This file is half written.\n";

/** Whether running the files may not end. A half-written loop can wait for an empty function. */
export function mayNotEnd(files: SourceFiles): boolean {
  return Object.values(files).some((text) =>
    [endlessLoop, unfinished].some((mark) => text.endsWith(mark)),
  );
}

/** @param previous the program before it. A student often needs several attempts for one test. */
export function programOf(lab: LabManifest, choice: number, previous?: Program): Program {
  const reference = referenceOf(lab.id);
  const variant = Math.floor(choice / 10);
  const graded = Object.keys(reference).filter((file) => !openProblemFiles(lab).includes(file));
  const file = pick(graded, variant);
  const text = reference[file]!;
  const changed = (name: string, to: string): Program => ({
    name: `${name} in ${file}`,
    files: { ...reference, [file]: to },
  });
  switch (choice % 10) {
    case 0:
      return { name: "the reference", files: reference };
    case 1:
      return changed("a syntax error", `${text}\nconst = ;\n`);
    case 2:
      return changed("an endless loop", text + endlessLoop);
    case 3:
    case 4:
      return changed("a half-written solution", halfWritten(lab.starter[file]!, text, variant));
    default: {
      const { mutants } = readMutants(path.join(root, "labs", lab.id), reference);
      const others = mutants.filter(({ name }) => name !== previous?.name);
      const similar = others.filter(({ killedBy }) => killedBy === previous?.killedBy);
      const mutant = pick(similar.length > 0 && choice % 2 ? similar : others, variant);
      return { ...mutant, files: { ...reference, ...mutant.files } };
    }
  }
}

/** The starter with the reference's first changes. Its other functions throw, or do nothing. */
function halfWritten(starter: string, reference: string, variant: number): string {
  const patch = structuredPatch("", "", starter, reference, "", "", { context: 2 });
  const hunks = patch.hunks.slice(0, Math.floor(variant / 3) % patch.hunks.length);
  const text = applyPatch(starter, { ...patch, hunks }) || starter;
  const stub = /throw new Error\("not written yet[^"]*"\);/g;
  return (variant % 3 ? text.replace(stub, "") : text) + unfinished;
}
