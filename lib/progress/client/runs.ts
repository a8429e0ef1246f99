import type { Mix } from "@/lib/contract/mix";
import { keepWholePasses, selectStages, type StageReference } from "@/lib/contract/split-stages";
import type { Runs } from "@/lib/contract/work";
import type { OwnedProgress } from "./progress";

export interface LabRunsOptions {
  readonly progress: OwnedProgress;
  readonly lab: string;
  readonly labVersion: string;
  readonly stages?: readonly StageReference[];
}

/** The last run of a lab in this browser, and the stages that are done. */
export function labRuns({ progress, lab, labVersion, stages = [] }: LabRunsOptions): Runs {
  async function readDone(): Promise<string[]> {
    const records = await progress.stagesDone();
    const recorded = records.flatMap((record) => (record.lab === lab ? [record.stage] : []));
    const implied = selectStages(stages, recorded).map(({ id }) => id);
    return [...new Set([...recorded, ...implied])];
  }

  return {
    async load() {
      try {
        const storage = await progress.opened;
        const last = await storage.get("runs", lab);
        const done = await readDone();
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
        // The account gets the finished stages even if the browser's storage fails.
        const earlier = await readDone().catch(() => []);
        const whole = keepWholePasses(stages, [...earlier, ...done]);
        await progress.markStagesDone(
          lab,
          done.filter((id) => whole.includes(id)),
        );
        const storage = await progress.opened;
        await storage.update("runs", lab, (kept) => ({
          ...run,
          lab,
          ...(kept?.mix && { mix: kept.mix }),
        }));
      } catch {
        // A full disk: the results are in the page, which is all it can do.
      }
    },
  };
}

export async function loadMix(progress: OwnedProgress, lab: string): Promise<Mix | undefined> {
  return (await (await progress.opened).get("runs", lab))?.mix;
}

/** Stores a mix with the lab's last run. Later runs keep it. Rejects if it could not be stored. */
export async function keepMix(progress: OwnedProgress, lab: string, mix: Mix): Promise<void> {
  await (await progress.opened).update("runs", lab, (run) => run && { ...run, mix });
  if (!(await loadMix(progress, lab))) throw new Error(`No run of the lab ${lab} is stored.`);
}
