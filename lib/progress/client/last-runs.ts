import type { Classwork, LabCode } from "@/lib/contract/classwork";
import { fingerprintCode } from "@/lib/contract/stage-code";
import { describeRun } from "@/lib/contract/unsubmitted";
import type { OwnedProgress } from "./progress";
import { loadLastRun } from "./runs";

/** Adds to the server's description of each lab's code what only this browser knows: its last run. */
export async function withLastRuns(
  classwork: Classwork,
  progress: OwnedProgress,
): Promise<Classwork> {
  const loading = Object.entries(classwork.labs).map(
    async ([lab, code]): Promise<[string, LabCode]> => {
      // If the storage fails, the lab's page has no last run either.
      const run = await loadLastRun({ progress, lab, labVersion: code.version }).catch(
        () => undefined,
      );
      const lastRun = run && describeRun(run, (files) => fingerprintCode(files, code.paths));
      return [lab, { ...code, lastRun }];
    },
  );
  return { ...classwork, labs: Object.fromEntries(await Promise.all(loading)) };
}
