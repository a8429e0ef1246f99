import { budgetFor, type ClusterServices, type Verification } from "@/cluster/ui/store/services";
import {
  createMissionPass,
  findMissionPass,
  missionLab,
  missionStages,
} from "@/lib/contract/mission";
import type { SourceFiles } from "@/lib/contract/report";
import type { SandboxUrls } from "@/lib/grader/browser/assets.server";
import { currentReader, readerProgress } from "@/lib/progress/client/reader";
import { noteGrade } from "@/lib/progress/client/note-grade";
import { pageItems } from "@/lib/progress/client/items/page-items";
import { labSubmissions } from "@/lib/progress/client/submissions";
import { openWorker } from "./open-worker.client";
import { ownParts, type PartOptions } from "./own-parts.client";

export interface ClusterUrls extends SandboxUrls {
  /** The folder with the cluster's worker and data. */
  readonly assets: string;
  /** The titles of the lessons that `why` links to, by id. A course of one's own may lack some. */
  readonly lessons: Readonly<Record<string, string>>;
}

async function submitForVerification(
  id: string,
  files: SourceFiles,
  report: (verification: Verification) => void,
) {
  const lab = missionLab(id);
  const onUpdate = (verification: Verification) => {
    if (verification.state === "graded") noteGrade(lab, verification.report);
    report(verification);
  };
  const submissions = labSubmissions({ lab, labVersion: "", seed: 1 });
  const answer = await submissions.submit(files);
  onUpdate(answer);
  if (answer.state === "queued" || answer.state === "running")
    submissions.watch(answer.id, onUpdate);
}

/** @param options a mission has no partial solutions, because the server replays it with whole labs only */
export function createServices(
  urls: ClusterUrls,
  options: PartOptions = { runsPartialSolutions: false },
): ClusterServices {
  return {
    openSandbox() {
      const worker = openWorker(urls.frame, `${urls.assets}/worker.js`, `${urls.assets}/kit.json`);
      return { ...worker, call: (request) => worker.call(request, budgetFor(request)) };
    },
    items: pageItems,
    ownParts: (labs) => ownParts(urls, labs, options),
    // If the browser cannot store the pass, the account still gets it.
    missionPassed: (id) =>
      void readerProgress()
        .then((progress) => progress.recordEvidence(missionStages, [createMissionPass(id)]))
        .catch(() => undefined),
    isGuest: () => currentReader().viewer === null,
    isVerified: (id) => findMissionPass(id, currentReader().evidence) === "verified",
    verify: (...args) => void submitForVerification(...args),
  };
}
