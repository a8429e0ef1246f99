import type { LabKit } from "@/lib/content/read/lab-kit";
import type { Goal } from "@/lib/contract/goal";
import type { SourceFiles } from "@/lib/contract/report";
import * as tutor from "@/lib/i18n/messages/tutor";
import { goalsFile, listLabFiles, originalsFolder, tutorFile } from "./lab-files";
import { addCommands, printPackageFile } from "./package-file";
import { siteMark } from "./project";

/** The project's `npm install` puts the commands here. */
const program = "${workspaceFolder}/../../node_modules/reconcile/scripts/reconcile.mjs";

/** A lab's folder in a downloaded project, with the starter. */
export function writeProjectLab(kit: LabKit, goals: readonly Goal[]): SourceFiles {
  const files = listLabFiles(kit, { program, site: siteMark }).flatMap(({ path, text, owner }) =>
    (owner === "both" ? [path, `${originalsFolder}/${path}`] : [path]).map((name) => [name, text]),
  );
  return {
    ...Object.fromEntries(files),
    "package.json": printPackageFile(addCommands({ private: true })),
    [goalsFile]: JSON.stringify(goals),
    [tutorFile]: tutor[kit.locale](kit.manifest.title[kit.locale]),
  };
}
