/** Keeps what was read, checked and compiled in build/results, so that a build redoes only what an edit affects. */
import path from "node:path";
import { FileCache } from "@/lib/content/files/file-cache";
import type { ContentFiles } from "@/lib/content/files/files";
import { reusingFiles } from "@/lib/content/files/reusing-files";
import { SavedResults } from "@/lib/content/files/saved-results";
import { digest } from "@/lib/files";
import { root as platform } from "../launcher/root.mjs";
import { course } from "./project";
import { contentCheckerDigest, textCompilerDigest } from "./source-digests";

export interface SavedContent {
  readonly files: ContentFiles;
  readonly cache: FileCache;
  readonly results: SavedResults;
}

const folderIn = (root: string): string => path.join(root, "build", "results");

/** @param options.checksAll whether to reuse only parsed and compiled texts, and no check's result */
export function savedResults(root: string, { checksAll = false } = {}): SavedResults {
  return new SavedResults({
    folder: folderIn(root),
    compiler: textCompilerDigest(root),
    // The setting decides whether a text may import a solution.
    checker: digest(contentCheckerDigest(root), process.env.REFERENCES ?? ""),
    fallback: course && folderIn(platform),
    checksAll,
  });
}

/** The project's files for one build. Each is read once, so later edits are not seen. */
export function openContent(root: string, options?: { checksAll: boolean }): SavedContent {
  const cache = new FileCache(root);
  const results = savedResults(root, options);
  return { files: reusingFiles(cache, results), cache, results };
}
