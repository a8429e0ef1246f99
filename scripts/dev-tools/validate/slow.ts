/** Says which tests `npm test` and `npx vitest run` leave to the core and the slices. */

/** A test or a suite with this in its title is slow, whatever its file. */
export const slowMark = "@slow";
export const quickTitlePattern = `^(?!.*${slowMark})`;

/** Tests in these folders start browsers, servers or graders. */
const slowFolders = ["tests/attacks/", "tests/e2e/", "tests/ops/"];

/**
 * A file's name can decide, as in `backup.slow.test.ts` or `story.quick.spec.ts`. Otherwise its
 * folder does.
 *
 * @param file relative to the root, with forward slashes
 */
export function isSlowFile(file: string): boolean {
  const named = /\.(slow|quick)\.(test|spec)\.tsx?$/.exec(file)?.[1];
  return named ? named === "slow" : slowFolders.some((folder) => file.startsWith(folder));
}

/**
 * A file of unit tests that takes a few seconds is named like `exams.core.test.ts`. It is in the
 * core, and `npm run validate` runs it too.
 */
export const isCoreFile = (file: string): boolean => /\.core\.test\.tsx?$/.test(file);

/** Whether a file marks tests as slow, by itself or through the helpers for PostgreSQL. */
export function hasSlowTests(source: string): boolean {
  return [slowMark, "onEachDatabase", "postgresSuffix"].some((word) => source.includes(word));
}
