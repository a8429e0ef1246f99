import { evidenceOf } from "@/lib/contract/evidence";
import type { PartialSolution, Rejection } from "@/lib/contract/partial-solution";
import type { FinishedRun, Runs } from "@/lib/contract/work";
import type { OwnedProgress } from "./progress";

export interface LabRunsOptions {
  readonly progress: OwnedProgress;
  readonly lab: string;
  readonly labVersion: string;
}

export async function loadLastRun({
  progress,
  lab,
  labVersion,
}: LabRunsOptions): Promise<FinishedRun | undefined> {
  const last = await (await progress.opened).get("runs", lab);
  // Results of an earlier version's tests would be shown under titles of this one.
  return last?.report.labVersion === labVersion ? last : undefined;
}

/** The last run of a lab in this browser, and the evidence of all its runs. */
export function labRuns({ progress, lab, labVersion }: LabRunsOptions): Runs {
  return {
    async load() {
      try {
        const last = await loadLastRun({ progress, lab, labVersion });
        const evidence = evidenceOf(await progress.loadEvidence(), lab);
        return last ? { evidence, last } : { evidence };
      } catch {
        return { evidence: [] };
      }
    },
    async keep(run, evidence) {
      try {
        await progress.recordEvidence(lab, evidence);
        const storage = await progress.opened;
        await storage.update("runs", lab, (previous) => ({
          ...run,
          lab,
          ...(previous?.mix && { mix: previous.mix }),
          ...(previous?.rejection && { rejection: previous.rejection }),
        }));
      } catch {
        // The storage has failed, as on a full disk. The page still shows the results.
      }
    },
  };
}

export async function loadPartialSolution(
  progress: OwnedProgress,
  lab: string,
): Promise<PartialSolution | undefined> {
  return (await (await progress.opened).get("runs", lab))?.mix;
}

/** Stores a partial solution with the lab's last run. Later runs keep it. Rejects if it could not be stored. */
export async function keepPartialSolution(
  progress: OwnedProgress,
  lab: string,
  mix: PartialSolution,
): Promise<void> {
  await (await progress.opened).update("runs", lab, (run) => run && { ...run, mix });
  if (!(await loadPartialSolution(progress, lab)))
    throw new Error(`No run of the lab ${lab} is stored.`);
}

/** Why the finished files of the lab's last run are in no partial solution, if a test is the reason. */
export async function loadRejection(
  progress: OwnedProgress,
  lab: string,
): Promise<Rejection | undefined> {
  return (await (await progress.opened).get("runs", lab))?.rejection;
}

export async function keepRejection(
  progress: OwnedProgress,
  lab: string,
  rejection: Rejection | undefined,
): Promise<void> {
  if (!rejection && !(await loadRejection(progress, lab))) return;
  await (await progress.opened).update("runs", lab, (run) => run && { ...run, rejection });
}
