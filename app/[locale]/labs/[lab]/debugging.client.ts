"use client";
import type { DebuggingServices } from "@/lib/contract/debugging";
import type { KnownMistake } from "@/lib/contract/known-mistakes";
import type { BrowserGrader, BrowserGraderOptions } from "@/lib/grader/browser/client";
import { fetchLabFile, labFiles } from "@/lib/grader/browser/lab-files";
import { createPreviewRunner, type PreviewRunner } from "@/lib/grader/browser/preview";
import type { WorkspaceLab } from "@/lib/ui/workspace/types";

/** The services behind the debugging tools. Nothing is fetched until a tool needs it. */
export function createDebugging(
  lab: WorkspaceLab,
  urls: Pick<BrowserGraderOptions, "bundleUrl" | "sandbox">,
  grader: () => BrowserGrader,
): DebuggingServices {
  let mistakes: Promise<KnownMistake[]> | undefined;
  let previews: PreviewRunner | undefined;
  return {
    locate: (files, test, seed) => grader().locate(files, test, seed),
    retrace: (files, test, options) => grader().retrace(files, test, options),
    inspect: (files, options) => grader().inspect(files, options),
    testSources: () => fetchLabFile(urls.bundleUrl, labFiles.testSources(lab.version)),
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
