/** Reads a lab's mutants. See "Mutants" in docs/authoring-labs.md. */
import path from "node:path";
import * as z from "zod";
import type { SourceFiles } from "@/lib/contract/report";
import { applyChanges, ChangeError, mutantsFile } from "@/lib/contract/source-changes";
import { toText } from "@/lib/contract/text";
import { readText } from "@/lib/files";
import type { Mutant } from "@/lib/grader/mutant";
import { readYaml, type YamlPath } from "@/lib/yaml/read";
import { changesSchema } from "./changes";
import { writtenText } from "./trade-offs";

/** An invalid mutant, and the reason. */
export interface SpoiledMutant {
  readonly name: string;
  readonly problem: string;
}

export interface Mutants {
  readonly mutants: Mutant[];
  readonly spoiled: SpoiledMutant[];
}

export const mutantName = /^[a-z0-9][a-z0-9-]*$/;

const entrySchema = z.strictObject({
  "killed-by": z.string().trim().min(1, "must be the id of the test that catches it"),
  mistake: writtenText,
  changes: changesSchema,
});

/** A file that has only comments lists no mutants. */
const fileSchema = z.record(z.string(), entrySchema).nullable();

/**
 * @param folder the lab's folder
 * @param written those files of the reference that a student writes
 */
export function readMutants(folder: string, written: SourceFiles): Mutants {
  const text = readText(path.join(/* turbopackIgnore: true */ folder, mutantsFile));
  return parseMutants(text ?? "", written);
}

/** Reads the text of a mutants.yaml. An entry that no longer fits the reference spoils no other. */
export function parseMutants(text: string, written: SourceFiles): Mutants {
  const mutants: Mutant[] = [];
  const spoiled: SpoiledMutant[] = [];
  const spoil = (name: string, line: number, problem: string): void => {
    spoiled.push({ name, problem: `${mutantsFile}:${line}: ${problem}` });
  };

  const { value, problems, lineOf, keysOf } = readYaml(fileSchema, text);
  for (const { level, line, message } of problems) {
    if (level !== "error") continue;
    const entry = keysOf([]).findLast((name) => lineOf([name]) <= line);
    spoil(entry ?? mutantsFile, line, message);
  }

  for (const [name, entry] of Object.entries(value ?? {})) {
    const spoilAt = (field: YamlPath, problem: string): void => {
      spoil(name, lineOf([name, ...field]), `${name}: ${problem}`);
    };

    try {
      const files = applyChanges(written, entry.changes);
      if (!mutantName.test(name)) {
        spoilAt([], "a name may have only lower-case letters, digits and hyphens.");
      } else if (Object.entries(files).every(([file, after]) => after === written[file])) {
        spoilAt(["changes"], "it changes nothing.");
      } else {
        const { en, zh } = toText(entry.mistake);
        const killedBy = entry["killed-by"];
        mutants.push({ name, killedBy, mistake: en, ...(zh !== en && { mistakeZh: zh }), files });
      }
    } catch (error) {
      if (!(error instanceof ChangeError)) throw error;
      spoilAt(["changes", error.index], `${error.message}. Edit the change to fit the reference.`);
    }
  }

  return { mutants, spoiled };
}
