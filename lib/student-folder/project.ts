/** A project that a browser puts together: the student's labs, and the commands that test them. */
import { studentPackageName } from "@/lib/config/student-package";
import type { SourceFiles } from "@/lib/contract/report";
import { fill } from "@/lib/i18n/fill";
import type { Locale } from "@/lib/i18n/locales";
import * as portfolio from "@/lib/i18n/messages/portfolio";

type ByLab = Readonly<Record<string, SourceFiles>>;

/**
 * Returns the project's text files. It has only the labs in which the student has code.
 * @param folders each lab's folder, with the starter
 */
export function writeProject(folders: ByLab, studentCode: ByLab, locale: Locale): SourceFiles {
  const labs = Object.keys(folders).filter((lab) => Object.keys(studentCode[lab] ?? {}).length > 0);
  const files = labs.flatMap((lab) =>
    Object.entries({ ...folders[lab], ...studentCode[lab] }).map(([path, text]) => [
      `labs/${lab}/${path}`,
      text,
    ]),
  );
  const manifest = {
    private: true,
    devDependencies: { reconcile: `file:${studentPackageName}` },
  };
  const words = portfolio[locale];
  const list = labs.map((lab) => `- [${lab}](labs/${lab}/INSTRUCTIONS.md)`).join("\n");
  return {
    ...Object.fromEntries(files),
    "package.json": `${JSON.stringify(manifest, null, 2)}\n`,
    "README.md": `${words.clusterTitle}\n\n${fill(words.download, { list, lab: labs[0] ?? "" })}\n`,
    ".gitignore": "node_modules/\n",
  };
}
