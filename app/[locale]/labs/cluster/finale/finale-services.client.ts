import type { FinaleServices } from "@/cluster/ui/finale/services";
import { openWorker } from "../open-worker.client";
import { ownParts } from "../own-parts.client";
import { loadDraft } from "../passing-files.client";
import { compileDrafts } from "./draft-parts.client";
import type { FinaleSetup } from "./finale-setup";

export function createFinaleServices({ locale, urls, project, labs }: FinaleSetup): FinaleServices {
  const ids = labs.map(({ id }) => id);
  const trackStages = Object.fromEntries(labs.map(({ id, needed }) => [id, [needed]]));

  return {
    openSandbox: () =>
      openWorker(urls.frame, `${urls.assets}/finale.js`, `${urls.assets}/kit.json`),
    ownParts: () => ownParts(urls, ids, { runsPartialSolutions: true, rounds: 0, trackStages }),
    compileDrafts: (finished) => compileDrafts(urls, ids, finished),
    zipProject: async () => (await import("./project.client")).zipProject(project, locale),
    loadDraft,
  };
}
