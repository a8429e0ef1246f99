/** How a lab is recognized by the names of its files. */

/** Matches the ending of a file that is written for Vitest or Jest. */
export const testFileEnding = /\.(test|spec)\.[cm]?[jt]sx?$/;

/** These folders hold shared code, with unit tests of its own. */
const sharedFolders = ["api", "world"];

/** Whether a file directly in `labs/<id>` makes that folder a lab. */
export function marksLab(id: string, name: string): boolean {
  return name === "lab.ts" || (testFileEnding.test(name) && !sharedFolders.includes(id));
}

/** @param files paths relative to the project's root, with forward slashes */
export function findLabIds(files: readonly string[]): string[] {
  const ids = files.flatMap((file) => {
    const [, id = "", name = ""] = /^labs\/([^/]+)\/([^/]+)$/.exec(file) ?? [];
    return marksLab(id, name) ? [id] : [];
  });
  return [...new Set(ids)];
}

/** Matches the heading with which a README starts. Its text is the lab's title. */
export const readmeTitle = /(?<=^\s*)# +(.+?)[ #]*(?=\r?\n|$)/;
