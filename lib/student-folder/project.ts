/** A repository that a browser puts together: the student's labs, and the commands that run them. */
import { studentPackageName } from "@/lib/config/student-package";
import type { SourceFiles } from "@/lib/contract/report";
import { addCommands, printPackageFile } from "./package-file";
import { findLabFolder, writeReadme, type Repository } from "./readme";
import { ignoredInRepository, listRepositoryScripts } from "./repository";

/** Stands for the site's URL in a lab's texts. A static site learns its URL only in the browser. */
export const siteMark = "https://reconcile.invalid";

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
      path.endsWith(".md") ? text.replaceAll(siteMark, () => repository.site) : text,
    ]),
  );
  const scripts = listRepositoryScripts(repository.labs);
  const devDependencies = { reconcile: `file:${studentPackageName}` };
  return {
    ...Object.fromEntries(files),
    "package.json": printPackageFile(addCommands({ private: true, scripts, devDependencies })),
    "README.md": writeReadme(repository),
    ".gitignore": `${ignoredInRepository.join("\n")}\n`,
  };
}
