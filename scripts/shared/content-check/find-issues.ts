import { contentCheckFile } from "@/lib/content/files/built-files";
import type { ContentFiles } from "@/lib/content/files/files";
import { course } from "../../build-tools/project";
import { outdatedSteps } from "../../build-tools/run-steps";
import { openContent } from "../../build-tools/saved-content";
import { projectSteps } from "../built-labs";
import type { ReadTexts } from "./read-texts";
import type { Target } from "./replay/claims";
import { replayLessons } from "./replay/lessons";
import { reuseCheck, type SavedChecks } from "./saved-checks";

export interface FoundIssues extends Omit<ReadTexts, "missions"> {
  /** Why no command was replayed on a real API server. */
  readonly skipped: string | undefined;
}

/**
 * Checks texts, and proves their claims. The labs and the cluster must be built.
 * @param named ids of lessons, labs and missions; the whole course if empty
 */
export async function findIssues(
  checks: SavedChecks,
  named: readonly string[],
  targets?: readonly Target[],
): Promise<FoundIssues> {
  const name = ["texts", ...named].join(" ");
  const { issues, files, unknown, missions } = await reuseCheck(checks, name, async (files) => {
    const { readTexts } = await import("./read-texts");
    return readTexts(files, named, await openForCi(checks));
  });
  const ownFiles = files.filter((file) => course?.files.includes(file) ?? true);
  const { issues: unproven, skipped } = await replayLessons(checks, ownFiles, missions, targets);

  return { issues: [...issues, ...unproven], files, unknown, skipped };
}

/** CI trusts saved results only if an up-to-date build has just computed them all. */
async function openForCi({ root, files }: SavedChecks): Promise<ContentFiles | undefined> {
  if (!process.env.CI) return undefined;

  const isBuilt = outdatedSteps(root, projectSteps("lessons")).length === 0;
  const record = (isBuilt && (await files.read(contentCheckFile))) || "{}";
  const { isWhole } = JSON.parse(record) as { readonly isWhole?: boolean };
  return isWhole ? undefined : openContent(root, { checksAll: true }).files;
}
