import type { FinaleServices } from "@/cluster/ui/finale/services";
import { listOwnFiles } from "@/cluster/ui/store/partial-solution-files";
import type { Compiled } from "@/cluster/ui/store/services";
import type { SourceFiles } from "@/lib/contract/report";
import { loadChangedFiles } from "../draft-files.client";
import { openWorker } from "../open-worker.client";
import { ownParts } from "../own-parts.client";
import { loadDraft } from "../passing-files.client";
import { compileDrafts } from "./draft-parts.client";
import type { FinaleSetup } from "./finale-setup";
import { zipProject } from "./project.client";

export function createFinaleServices({ locale, urls, project, labs }: FinaleSetup): FinaleServices {
  const ids = labs.map(({ id }) => id);
  const trackStages = Object.fromEntries(labs.map(({ id, needed }) => [id, [needed]]));

  async function zipOwnCode(found: Compiled["files"]): Promise<Blob> {
    const own: Record<string, SourceFiles> = {};
    for (const lab of ids) {
      const files = found[lab] ?? {};
      const finished = listOwnFiles(files).map((file) => [file, files[file]]);
      // The draft also has the student's code in files that are not finished, and so don't run.
      own[lab] = { ...(await loadChangedFiles(urls, lab)), ...Object.fromEntries(finished) };
    }
    return zipProject(project, own, locale);
  }

  return {
    openSandbox: () =>
      openWorker(urls.frame, `${urls.assets}/finale.js`, `${urls.assets}/kit.json`),
    ownParts: () => ownParts(urls, ids, { runsPartialSolutions: true, rounds: 0, trackStages }),
    compileDrafts: (finished) => compileDrafts(urls, ids, finished),
    zipProject: zipOwnCode,
    loadDraft,
  };
}
