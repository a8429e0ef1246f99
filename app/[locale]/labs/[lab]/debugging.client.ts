"use client";
import type { DebuggingServices, TestTools } from "@/lib/contract/debugging";
import type { KnownMistake } from "@/lib/contract/known-mistakes";
import type { TestSources } from "@/lib/contract/test-sources";
import type { BrowserGrader, BrowserGraderOptions } from "@/lib/grader/browser/client";
import { fetchLabFile, labFiles } from "@/lib/grader/browser/lab-files";
import { createPreviewRunner, type PreviewRunner } from "@/lib/grader/browser/preview";
import type { WorkspaceLab } from "@/lib/ui/workspace/types";

export function createTestTools(
  grader: () => BrowserGrader,
  testSources: TestTools["testSources"],
): TestTools {
  return {
    run: (files, options) => grader().run(files, options),
    locate: (files, test, seed) => grader().locate(files, test, seed),
    retrace: (files, test, options) => grader().retrace(files, test, options),
    inspect: (files, options) => grader().inspect(files, options),
    testSources,
  };
}

export function fetchTestSources(
  { version }: WorkspaceLab,
  { bundleUrl }: Pick<BrowserGraderOptions, "bundleUrl">,
): Promise<TestSources> {
  return fetchLabFile(bundleUrl, labFiles.testSources(version));
}

/** The services behind the debugging tools. Nothing is fetched until a tool needs it. */
export function createDebugging(
  lab: WorkspaceLab,
  urls: Pick<BrowserGraderOptions, "bundleUrl" | "sandbox">,
  grader: () => BrowserGrader,
): DebuggingServices {
  let mistakes: Promise<KnownMistake[]> | undefined;
  let previews: PreviewRunner | undefined;
  return {
    ...createTestTools(grader, () => fetchTestSources(lab, urls)),
    knownMistakes() {
      mistakes ??= fetchLabFile<KnownMistake[]>(urls.bundleUrl, labFiles.mistakes(lab.version));
      // Do not cache a failed fetch.
      mistakes.catch(() => (mistakes = undefined));
      return mistakes;
    },
    async preview(files, options) {
      if (!lab.preview) throw new Error(`The lab ${lab.id} has no preview.`);
      previews ??= createPreviewRunner({ lab, ...urls }, lab.preview);
      return previews.run(files, options);
    },
    closePreview() {
      previews?.dispose();
      previews = undefined;
    },
  };
}
