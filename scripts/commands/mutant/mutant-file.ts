/** Writes a mutant into its lab's folder. */
import { writeFileSync } from "node:fs";
import path from "node:path";
import { isMap, isNode, stringify } from "yaml";
import type { SourceFiles } from "@/lib/contract/report";
import { mutantsFile } from "@/lib/contract/source-changes";
import { readText } from "@/lib/files";
import { changesBetween } from "@/lib/lab-folder/changes";
import { mutantName, parseMutants } from "@/lib/lab-folder/mutants";
import { editableYaml, typedText } from "@/lib/yaml/document";

/** No mutant was written and no file was changed. The message says why. */
export class MutantRefused extends Error {}

/** The texts of a new mutant. */
export interface Description {
  readonly killedBy: string;
  readonly mistake: string;
  readonly mistakeZh?: string;
}

export interface MutantToSave {
  readonly name: string;
  /** Without it, the mutant must exist, and keeps its texts. */
  readonly description?: Description;
  /** The reference's editable files. */
  readonly reference: SourceFiles;
  /** The full text of the files that have the mistake. */
  readonly edited: SourceFiles;
}

/**
 * Returns the entry as it was written.
 * @throws MutantRefused
 */
export function saveMutant(folder: string, mutant: MutantToSave): string {
  const { name, description } = mutant;
  if (!mutantName.test(name)) {
    throw new MutantRefused(
      `"${name}" is not a valid mutant name. Use lower-case letters, digits and hyphens.`,
    );
  }

  const file = path.join(folder, mutantsFile);
  const existing = editableYaml(readText(file) ?? "").has(name);
  if (!existing && !description) {
    throw new MutantRefused(
      `There is no mutant ${name}. To create it, also pass the id of the test that catches it and a one-sentence description of the mistake.`,
    );
  }
  if (existing && description) {
    throw new MutantRefused(
      `The mutant ${name} already exists. To update it, leave out the test id and the description. To add another, choose a different name.`,
    );
  }

  return saveEntry(file, mutant);
}

/** Adds or replaces one entry, and leaves the rest of the file as it was typed. */
function saveEntry(file: string, { name, description, reference, edited }: MutantToSave): string {
  const before = readText(file) ?? "";
  const document = editableYaml(before);
  const [syntaxError] = document.errors;
  if (syntaxError) throw new MutantRefused(`${file} is not valid YAML: ${syntaxError.message}.`);

  const texts = description
    ? textsOf(description)
    : (document.toJS() as Record<string, object>)[name];
  const entry = formatEntry(name, { ...texts, changes: changesBetween(reference, edited) });

  const pairs = isMap(document.contents) ? document.contents.items : [];
  const { key, value } = pairs.find((pair) => typedText(pair.key) === name) ?? {};
  const [start] = (isNode(key) && key.range) || [];
  const [, end] = (isNode(value) && value.range) || [];
  const after =
    start === undefined
      ? [before.replace(/(?<=.)$/, "\n"), entry].filter(Boolean).join("\n")
      : before.slice(0, start) + entry + before.slice(end);

  // The entry must reproduce the edited files, because the caller may then discard them.
  const { mutants, spoiled } = parseMutants(after, reference);
  const saved = mutants.find((each) => each.name === name);
  if (!saved || Object.entries(edited).some(([each, text]) => saved.files[each] !== text)) {
    const cause = spoiled.find((each) => each.name === name) ?? spoiled[0];
    throw new MutantRefused(cause?.problem ?? `${mutantsFile} would not reproduce the mistake.`);
  }

  writeFileSync(file, after);
  return entry;
}

function textsOf({ killedBy, mistake, mistakeZh }: Description): object {
  const en = mistake.trim();
  const zh = mistakeZh?.trim();

  return { "killed-by": killedBy.trim(), mistake: zh ? { en, zh } : en };
}

function formatEntry(name: string, entry: object): string {
  return stringify({ [name]: entry }, { lineWidth: 0, blockQuote: "literal" });
}
