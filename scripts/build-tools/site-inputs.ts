/** Finds the sources of Next's build, which does not say which files it has bundled. */
import path from "node:path";
import { readText } from "@/lib/files";
import { isUnitTest, sourceFiles } from "./project-files";

/** The site's code, without the labs that it imports. */
export const siteSources: readonly string[] = [
  "app",
  "cluster",
  "lib",
  "labs/views.ts",
  "next.config.mjs",
  "proxy.ts",
  "instrumentation.ts",
  "tsconfig.paths.json",
  "scripts/build-tools/browser-only-imports.cjs",
];

export const notInBundles = /\.mdx$|\/(en|zh)\.md$|\/(survivors\.txt|mutants\.yaml)$/;

const codeFile = /\.([cm]?[jt]sx?|css|json)$/;
/** Matches a path in an import, in `new URL(…)` or in a style sheet's `url(…)`. */
const writtenPath = /(?<=["'`(])(?:\.\.?|@)\/[^"'`)\n]*/g;

/**
 * Lists the files in labs/ that the site may contain. A folder counts as a whole if the site's code,
 * or another folder that counts, has a path into it. So the list errs on the side of a rebuild.
 */
export function listLabFilesInSite(root: string): string[] {
  const listFiles = (names: readonly string[]): string[] =>
    sourceFiles(root, names).filter((file) => !isUnitTest(file) && !notInBundles.test(file));
  const labFiles = listFiles(["labs"]);
  const reachedFiles = new Set(listFiles(siteSources));
  const reachedEntries = new Set<string>();

  // The loop also visits the files that it adds.
  for (const file of reachedFiles) {
    for (const entry of listNamedPaths(root, file).map(findEntryOfLabs)) {
      if (entry === undefined || reachedEntries.has(entry)) continue;

      reachedEntries.add(entry);
      const files = labFiles.filter((each) => findEntryOfLabs(each) === entry);
      for (const each of files) reachedFiles.add(each);
    }
  }

  return labFiles.filter((file) => reachedFiles.has(file));
}

/** Lists the paths that a file's code names, relative to the root. */
function listNamedPaths(root: string, file: string): string[] {
  if (!codeFile.test(file)) return [];

  const written = readText(path.join(root, file))?.match(writtenPath) ?? [];
  return written.map((name) =>
    name.startsWith("@/") ? name.slice(2) : path.posix.join(path.posix.dirname(file), name),
  );
}

/** Returns the name that follows labs/ in a path. It has no extension, because imports omit that. */
function findEntryOfLabs(file: string): string | undefined {
  return /^labs\/([^/.]+)/.exec(file)?.[1];
}
