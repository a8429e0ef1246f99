/** Defines which of the project's files are sources, and which the build writes. Paths have forward slashes. */
import { type Dirent, readdirSync, statSync } from "node:fs";
// Vite loads this file before any alias exists.
import { hasVitestLayout } from "../../lib/contract/lab-layout.ts";

export const sourceFolders = [
  ...["app", "bench", "cluster", "content", "labs", "lib"],
  ...["prisma", "public", "schemas", "scripts", "tests"],
];

/** The folders that the build writes. `build` is last, because it records which steps are done. */
export const outputFolders = [".next", "public/_reconcile", "lib/db/generated", "build"];

/** The folders and top-level files from which a copy of a checkout can be built. */
export function sourcesOf(root: string): string[] {
  const isConfiguration = (name: string) =>
    /\.(json|m?js|ts)$|^(LICENSE|NOTICE|\.npmrc)$/.test(name);
  // The package for students includes the example controller.
  return [...readdirSync(root).filter(isConfiguration), ...sourceFolders, "examples/controller"];
}

/** Whether the build or npm writes this file or folder. */
export function isOutput(name: string): boolean {
  return (
    outputFolders.some((folder) => `${name}/`.startsWith(`${folder}/`)) ||
    `/${name}/`.includes("/node_modules/")
  );
}

/** Whether this is a unit test, which no build reads. */
export const isUnitTest = (name: string): boolean => /\.test\.tsx?$/.test(name);

/** Lists the folders of the labs whose tests are Vitest files, each with a slash at its end. */
export function listVitestLabFolders(files: readonly string[]): string[] {
  const folders = new Set(files.flatMap((file) => /^labs\/[^/]+\//.exec(file) ?? []));

  return [...folders].filter((folder) => {
    const inFolder = files.filter((file) => file.startsWith(folder));
    return hasVitestLayout(inFolder.map((file) => file.slice(folder.length)));
  });
}

/** Lists the platform's unit tests. A lab's Vitest files are its graded tests, and not among them. */
export function listUnitTests(files: readonly string[]): string[] {
  const labs = listVitestLabFolders(files);
  return files.filter((file) => isUnitTest(file) && !labs.some((lab) => file.startsWith(lab)));
}

/**
 * Lists the named files and the files below the named folders, in a fixed order. It follows links, and
 * skips names that don't exist and the output inside a source folder.
 * @param options.hidden whether to list a folder's hidden files, such as an editor's swap files
 */
export function sourceFiles(
  root: string,
  names: readonly string[] = sourceFolders,
  { hidden = true } = {},
): string[] {
  const found: string[] = [];
  function add(name: string, listed?: Dirent): void {
    const place = `${root}/${name}`;
    try {
      const kind = !listed || listed.isSymbolicLink() ? statSync(place) : listed;
      if (kind.isFile()) found.push(name);
      if (!kind.isDirectory()) return;
      const entries = readdirSync(place, { withFileTypes: true });
      for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
        const child = `${name}/${entry.name}`;
        const isSkipped =
          (!hidden && entry.name.startsWith(".")) || (isOutput(child) && !isOutput(name));
        if (!isSkipped) add(child, entry);
      }
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code !== "ENOENT" && code !== "ENOTDIR") throw error;
    }
  }
  for (const name of names) add(name);
  return found;
}
