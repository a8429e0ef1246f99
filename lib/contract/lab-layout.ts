/** How a lab is recognized by the names of its files. */

/** Matches the ending of a file that is written for Vitest or Jest. */
export const testFileEnding = /\.(test|spec)\.[cm]?[jt]sx?$/;

/**
 * A folder of shared code may have unit tests too, but it has no solution.
 * @param names the files and folders directly in it
 */
export function hasVitestLayout(names: readonly string[]): boolean {
  if (names.includes("tests.ts") || !names.includes("solution")) return false;
  return names.some((name) => testFileEnding.test(name));
}

export const hasLabLayout = (names: readonly string[]): boolean =>
  names.includes("lab.ts") || hasVitestLayout(names);

/** @param files paths relative to the project's root, with forward slashes */
export function findLabIds(files: readonly string[]): string[] {
  const folders = new Map<string, string[]>();
  for (const file of files) {
    const [top, id = "", name] = file.split("/");
    if (top === "labs" && name) folders.set(id, [...(folders.get(id) ?? []), name]);
  }
  return [...folders].flatMap(([id, names]) => (hasLabLayout(names) ? [id] : []));
}

/** Matches the heading with which a README starts. Its text is the lab's title. */
export const readmeTitle = /(?<=^\s*)# +(.+?)(?: [ #]*)?(?=\r?\n|$)/;
