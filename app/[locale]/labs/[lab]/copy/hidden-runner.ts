import type { Viewer } from "@/lib/auth";
import type { LabManifest } from "@/lib/contract/lab";
import { labBundleUrl, readSandboxIndex, sandboxUrls } from "@/lib/grader/browser/assets.server";
import type { BrowserGraderOptions } from "@/lib/grader/browser/client";
import type { Locale } from "@/lib/i18n/locales";
import { findHiddenRefusal } from "@/lib/site/hidden-tests";
import { findLab } from "@/lib/site/labs";
import type { WorkspaceLab } from "@/lib/ui/workspace/types";
import { workspaceLab } from "../workspace-lab";

/** The dependencies for running a lab's tests in the browser. */
export interface LabRunner {
  readonly lab: WorkspaceLab;
  readonly grader: Pick<BrowserGraderOptions, "bundleUrl" | "sandbox">;
}

export async function describeRunner(lab: LabManifest, locale: Locale): Promise<LabRunner> {
  const sandbox = sandboxUrls(await readSandboxIndex());
  const grader = { bundleUrl: labBundleUrl(lab.id, lab.version), sandbox };
  return { lab: workspaceLab(lab, locale), grader };
}

/** Undefined unless the viewer may run the lab's hidden tests. */
export async function findHiddenRunner(
  viewer: Viewer,
  id: string,
  locale: Locale,
): Promise<LabRunner | undefined> {
  const lab = await findLab(id);
  return lab && !(await findHiddenRefusal(viewer, lab)) ? describeRunner(lab, locale) : undefined;
}
