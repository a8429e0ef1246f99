/** How a lab is recognized by the names of its files. */

/** Matches the ending of a file that is written for Vitest or Jest. */
export const testFileEnding = /\.(test|spec)\.[cm]?[jt]sx?$/;

/**
 * A folder of shared code may have unit tests too, but it has no solution.
 * @param files the paths of the files below it, with forward slashes
 */
export function hasVitestLayout(files: readonly string[]): boolean {
  if (files.includes("tests.ts") || !files.some((file) => file.startsWith("solution/")))
    return false;
  return files.some((file) => testFileEnding.test(file));
}

/** @param files paths relative to the project's root, with forward slashes */
export function findLabIds(files: readonly string[]): string[] {
  const folders = new Map<string, string[]>();
  for (const file of files) {
    const [, id, name] = /^labs\/([^/]+)\/(.+)/.exec(file) ?? [];
    if (id && name) folders.set(id, [...(folders.get(id) ?? []), name]);
  }
  const isLab = (names: string[]) => names.includes("lab.ts") || hasVitestLayout(names);
  return [...folders].flatMap(([id, names]) => (isLab(names) ? [id] : []));
}

/** The lab that a file declares or tests. Without such files, a lab's folder is only code. */
export function findDeclaredLab(file: string): string | undefined {
  return /^labs\/([^/]+)\/(?:lab\.ts|.*\.(?:test|spec)\.\w+)$/.exec(file)?.[1];
}

/** Matches the heading with which a README starts. Its text is the lab's title. */
export const readmeTitle = /(?<=^\s*)# +(.+?)(?: [ #]*)?(?=\r?\n|$)/;

/**
 * Whether a file in starter/ or solution/ is student code, and not a part of the exercise's tests or
 * tools.
 * @param all the paths in that folder
 */
export function isStudentFile(path: string, all: readonly string[]): boolean {
  if (!/\.[cm]?[jt]sx?$/.test(path) || /(^|\/)(\.|node_modules\/)/.test(path)) return false;
  const isConfiguration = /^(vite|vitest|jest|babel|eslint|prettier)\.config\./.test(path);
  const folder = /^(.*\/)?(__tests__|tests?|spec)\//.exec(path)?.[0];
  const isHelper = all.some(
    (each) => folder && each.startsWith(folder) && testFileEnding.test(each),
  );
  return !testFileEnding.test(path) && !isConfiguration && !isHelper;
}
