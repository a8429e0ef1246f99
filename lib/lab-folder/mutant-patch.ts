/** Reads a mutant in its older form, as `mutants/<name>.patch`. */
import { applyPatch, parsePatch, type StructuredPatch, type StructuredPatchHunk } from "diff";
import type { SourceFiles } from "@/lib/contract/report";
import type { Mutant } from "@/lib/grader/mutant";

/** An invalid patch. The message names the hunk and the file, and says what to do. */
export class MutantError extends Error {}

/**
 * @param text the header lines, followed by a `git diff` against the reference. The hunks must
 *   match exactly, but their line numbers are ignored.
 * @param written the reference's editable files
 * @throws MutantError
 */
export function parseMutant(lab: string, name: string, text: string, written: SourceFiles): Mutant {
  const killedBy = readHeaderLine(text, "killed-by", "the id of the test that catches it");
  const mistake = readHeaderLine(text, "mistake", "a sentence that says what is wrong");
  const mistakeZh = findHeaderLine(text, "mistake-zh");
  const files = patchedFiles(lab, name, text, written);
  return { name, killedBy, mistake, ...(mistakeZh && { mistakeZh }), files };
}

/** The full text of the files that a patch changes. */
function patchedFiles(lab: string, name: string, text: string, written: SourceFiles): SourceFiles {
  const files: Record<string, string> = {};
  for (const patch of parse(text)) {
    const file = readPatchedFile(patch);
    const before = Object.hasOwn(written, file) ? written[file] : undefined;
    if (before === undefined) {
      throw new MutantError(
        `it changes solution/${file}, which is not a file that students edit. Editable files: ${Object.keys(written).join(", ")}.`,
      );
    }
    if (Object.hasOwn(files, file))
      throw new MutantError(`the patch lists solution/${file} twice.`);
    const after = applyPatch(before, patch);
    if (after === false)
      throw new MutantError(describeOutdatedPatch(lab, name, file, patch, before));
    if (after === before) throw new MutantError(`it changes nothing in solution/${file}.`);
    files[file] = after;
  }
  if (Object.keys(files).length === 0)
    throw new MutantError("it changes nothing: there is no diff below the header.");
  return files;
}

/** Matches the start of the diff, after the header. */
const diffStart = /^(?:diff |--- |@@ )/m;

/** Returns the header above a mutant's diff. */
export function headOf(text: string): string {
  return text.slice(0, diffStart.exec(text)?.index);
}

function findHeaderLine(text: string, key: string): string | undefined {
  return new RegExp(`^${key}:(.*)$`, "m").exec(headOf(text))?.[1]?.trim();
}

function readHeaderLine(text: string, key: string, what: string): string {
  const value = findHeaderLine(text, key);
  if (!value) throw new MutantError(`it lacks the line "${key}: …" above the diff: ${what}.`);
  return value;
}

function parse(text: string): StructuredPatch[] {
  const diff = text.slice(headOf(text).length);
  try {
    return diff === "" ? [] : parsePatch(diff);
  } catch (error) {
    throw new MutantError(
      `its diff cannot be read: ${error instanceof Error ? error.message : String(error)}`,
    );
  }
}

function readPatchedFile({ oldFileName = "", newFileName = "" }: StructuredPatch): string {
  const file = /^a\/solution\/(.+)$/.exec(oldFileName)?.[1];
  if (file === undefined || newFileName !== `b/solution/${file}`) {
    throw new MutantError(
      `it patches "${oldFileName}" to "${newFileName}". A mutant modifies files in solution/, so the paths must be a/solution/… and b/solution/…, relative to the lab's folder.`,
    );
  }
  return file;
}

function describeOutdatedPatch(
  lab: string,
  name: string,
  file: string,
  patch: StructuredPatch,
  before: string,
): string {
  const fits = (hunk: StructuredPatchHunk): boolean =>
    applyPatch(before, { ...patch, hunks: [hunk] }) !== false;
  const at = patch.hunks.findIndex((hunk) => !fits(hunk));
  const reason =
    at < 0
      ? "its hunks overlap"
      : `hunk ${at + 1} of ${patch.hunks.length} (@@ -${patch.hunks[at]?.oldStart}) no longer matches`;
  return (
    `it does not apply to solution/${file}: ${reason}. Commit the correct reference, reintroduce the mistake (git apply --3way --directory=labs/${lab} labs/${lab}/mutants/${name}.patch, ` +
    `or by hand), then run npm run mutant -- ${lab} ${name} to regenerate the patch.`
  );
}
