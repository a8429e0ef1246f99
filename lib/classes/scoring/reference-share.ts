/**
 * Measures how much of a submission matches the lab's reference solution. Code is compared by its
 * fingerprints, which are hashes of short runs of tokens (../basics/winnow.ts).
 */
import { openProblemFiles } from "@/lib/contract/open-problem";
import type { SourceFiles } from "@/lib/contract/report";
import { gramsOf, winnow } from "../basics/winnow";
import type { CatalogLab } from "../model/catalog";

/** A submission is flagged if the reference has at least this share of its fingerprints. */
export const mostlyReference = 0.85;
/** With fewer fingerprints, code is too short to compare. */
export const minPrints = 12;

type Lab = Pick<CatalogLab, "files" | "starter" | "openProblem">;

/**
 * Returns the editable files that earn the grade. The files of the lab's open problem, an optional
 * task, are left out. Original code in them would lower the matching share, and so could hide a
 * copied solution.
 */
export function writtenFiles(lab: Lab, files: SourceFiles): { path: string; text: string }[] {
  const ungraded = openProblemFiles(lab);
  return lab.files
    .filter(({ path, readonly }) => !readonly && !ungraded.includes(path))
    .map(({ path }) => ({ path, text: files[path] ?? "" }));
}

export const allHashes = (lab: Lab, files: SourceFiles): Set<number> =>
  new Set(writtenFiles(lab, files).flatMap(({ text }) => gramsOf(text).map(({ hash }) => hash)));

export interface Fingerprints {
  /** The fingerprints of the code that is not in the starter. */
  readonly prints: readonly number[];
  /** The share of them that the reference has too, from 0 to 1. */
  readonly share: number;
}

/**
 * Returns a function that compares submissions with the reference. It returns undefined for code
 * that is too short.
 */
export function referenceMatcher(
  lab: Lab,
  reference: SourceFiles,
): (files: SourceFiles) => Fingerprints | undefined {
  const starter = allHashes(lab, lab.starter);
  const inReference = allHashes(lab, reference);
  return (files) => {
    const picked = writtenFiles(lab, files).flatMap(({ text }) => [...winnow(gramsOf(text))]);
    const prints = [...new Set(picked)].filter((hash) => !starter.has(hash));
    if (prints.length < minPrints) return undefined;
    return { prints, share: prints.filter((hash) => inReference.has(hash)).length / prints.length };
  };
}
