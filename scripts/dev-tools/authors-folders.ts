import { builtInLessons } from "@/lib/content/schema/built-in";
import { listVitestLabFolders } from "../build-tools/project-files";

/**
 * Lists the folders that need not follow the platform's types, lint and format: the lessons that an
 * instructor has added, and Vitest labs, whose imports only the grader resolves.
 */
export function listAuthorsFolders(files: readonly string[]): string[] {
  const builtIn = [...builtInLessons.values()].map(({ path }) => `content/${path}/`);
  const lessons = new Set(files.flatMap((file) => /^content\/[^/]+\/[^/]+\//.exec(file) ?? []));
  const added = [...lessons].filter((folder) => !builtIn.includes(folder));

  return [...added, ...listVitestLabFolders(files)];
}
