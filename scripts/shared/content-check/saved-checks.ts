/** Lets a check of the texts redo only what has changed since the last check or build. With CI set, it redoes everything. */
import type { ContentFiles } from "@/lib/content/files/files";
import { reuseSaved } from "@/lib/content/files/reuse";
import { checkKind } from "@/lib/content/files/saved-results";
import type { ContentIssue } from "@/lib/content/issues/issue";
import { digest } from "@/lib/files";
import { openContent } from "../../build-tools/saved-content";
import { sourceDigests } from "../../build-tools/source-digests";
import { PassedBefore } from "../checks/passed-before";

/** The code that this check has besides that of the build's check. */
const textCheckSources: readonly string[] = [
  "scripts/build-tools/check-all-content.ts",
  "scripts/build-tools/render-text.ts",
  "scripts/shared/content-check",
];

export interface SavedChecks {
  readonly root: string;
  /** Each file is read once, so build whatever the check reads before it asks for that. */
  readonly files: ContentFiles;
  /** A digest of the check's code. */
  readonly version: string;
}

export function openChecks(root: string): SavedChecks {
  const { files, results } = openContent(root);
  const version = digest(results.options.checker, sourceDigests(root)(textCheckSources));
  return { root, files, version };
}

/** Like `reuseSaved`, for a result that no build needs. */
export function reuseCheck<T extends { readonly issues: readonly ContentIssue[] }>(
  { files, version }: SavedChecks,
  name: string,
  compute: (files: ContentFiles) => Promise<T>,
): Promise<T> {
  return process.env.CI
    ? compute(files)
    : reuseSaved(files, `${checkKind} ${name}`, compute, version);
}

/**
 * Runs a proof, unless it has passed on this machine.
 * @param proof.kind the folder of its records
 * @param proof.key a digest of the claim
 * @param proof.runsOn a digest of the code that the proof runs
 */
export async function proveOnce(
  { root, version }: SavedChecks,
  { kind, key, runsOn }: { kind: string; key: string; runsOn: string },
  prove: () => Promise<ContentIssue[]>,
): Promise<ContentIssue[]> {
  const subjects = { name: kind, digestOf: () => digest(version, runsOn) };
  const passedBefore = new PassedBefore<true>(root, subjects);
  if (passedBefore.recall(key) && !process.env.CI) return [];

  const issues = await prove();
  passedBefore.remember(key, issues.length === 0 ? true : undefined);
  return issues;
}
