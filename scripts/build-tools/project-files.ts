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
export function sourcesOf(root) {
  const isConfiguration = (name) => /\.(json|m?js|ts)$|^(LICENSE|NOTICE|\.npmrc)$/.test(name);
  return [...readdirSync(root).filter(isConfiguration), ...sourceFolders];
}

/** Whether the build or npm writes this file or folder. */
export function isOutput(name) {
  return (
    outputFolders.some((folder) => `${name}/`.startsWith(`${folder}/`)) ||
    `/${name}/`.includes("/node_modules/")
  );
}

/** Whether this is a unit test, which no build reads. */
export const isUnitTest = (name) => /\.test\.tsx?$/.test(name);

/**
 * Lists the named files and the files below the named folders, in a fixed order. It skips the output
 * in those folders, and names that don't exist.
 *
 * @param {string} root
 * @param {readonly string[]} names
 * @returns {string[]}
 */
export function sourceFiles(root, names = sourceFolders) {
  return names.flatMap((name) => {
    try {
      return readdirSync(path.join(root, name), { withFileTypes: true })
        .sort((a, b) => (a.name < b.name ? -1 : 1))
        .flatMap((entry) => {
          const child = `${name}/${entry.name}`;
          if (isOutput(child)) return [];
          return entry.isDirectory() ? sourceFiles(root, [child]) : [child];
        });
    } catch (error) {
      if (error.code === "ENOTDIR") return [name];
      if (error.code === "ENOENT") return [];
      throw error;
    }
  });
}
