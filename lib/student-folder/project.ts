/** A repository that a browser puts together: the student's labs, and the commands that run them. */
import { studentPackageName } from "@/lib/config/student-package";
import type { SourceFiles } from "@/lib/contract/report";
import { findLabFolder, writeReadme, type Repository } from "./readme";
import { ignoredInRepository, writePackageFile } from "./repository";

/**
 * Returns the project's text files.
 * @param folders each lab's folder, with the starter
 */
export function writeProject(
  repository: Repository,
  folders: Readonly<Record<string, SourceFiles>>,
): SourceFiles {
  const files = repository.labs.flatMap((each) =>
    Object.entries({ ...folders[each.lab.id], ...each.code.files }).map(([path, text]) => [
      `${findLabFolder(each)}/${path}`,
      text,
    ]),
  );
  const devDependencies = { reconcile: `file:${studentPackageName}` };
  return {
    ...Object.fromEntries(files),
    "package.json": writePackageFile(repository.labs, { devDependencies }),
    "README.md": writeReadme(repository),
    ".gitignore": `${ignoredInRepository.join("\n")}\n`,
  };
}
