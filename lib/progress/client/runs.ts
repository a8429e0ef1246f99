import type { Runs } from "@/lib/contract/work";
import type { OwnedProgress } from "./progress";

export interface LabRunsOptions {
  readonly progress: OwnedProgress;
  readonly lab: string;
  readonly labVersion: string;
}

/** The last run of a lab in this browser, and the stages that are done. */
export function labRuns({ progress, lab, labVersion }: LabRunsOptions): Runs {
  return {
    async load() {
      try {
        const storage = await progress.opened;
        const last = await storage.get("runs", lab);
        const stages = await progress.stagesDone();
        const done = stages.flatMap((record) => (record.lab === lab ? [record.stage] : []));
        if (!last) return { done };
        // Results of an earlier version's tests would be shown under titles of this one.
        if (last.report.labVersion !== labVersion) return { done, outdated: done };
        return { done, last, ...(last.outdated && { outdated: last.outdated }) };
      } catch {
        return { done: [] };
      }
    },
    async keep(run, done) {
      try {
        await progress.markStagesDone(lab, done);
        await (await progress.opened).update("runs", lab, () => ({ ...run, lab }));
      } catch {
        // A full disk: the results are in the page, which is all it can do.
      }
    },
  };
}
