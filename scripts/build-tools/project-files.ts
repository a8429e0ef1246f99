/** Defines which of the project's files are sources, and which the build writes. Paths have forward slashes. */
import { readdirSync } from "node:fs";
import path from "node:path";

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
  return [...readdirSync(root).filter(isConfiguration), ...sourceFolders];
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

/**
 * Lists the named files and the files below the named folders, in a fixed order. It skips names that
 * don't exist, and the output inside a source folder.
 */
export function sourceFiles(root: string, names: readonly string[] = sourceFolders): string[] {
  return names.flatMap((name) => {
    try {
      return readdirSync(path.join(root, name), { withFileTypes: true })
        .sort((a, b) => (a.name < b.name ? -1 : 1))
        .flatMap((entry) => {
          const child = `${name}/${entry.name}`;
          if (isOutput(child) && !isOutput(name)) return [];
          return entry.isDirectory() ? sourceFiles(root, [child]) : [child];
        });
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === "ENOTDIR") return [name];
      if (code === "ENOENT") return [];
      throw error;
    }
  });
}
