/** Says which stages of a lab build on each other's code. */
import type { LabDefinition } from "./lab";
import { listStageFiles, type StagedLab, stubsOf } from "./stage-code";

type MeasuredLab = StagedLab & Pick<LabDefinition, "notNeededBy">;

/** The ids of the earlier stages that these stages need. A stage needs all of them, unless the lab has measured otherwise. */
export function listUnderlyingStages(lab: MeasuredLab, stages: readonly string[]): string[] {
  const ids = lab.groups.map(({ id }) => id);
  const underlying = stages.flatMap((stage) => {
    const isNeeded = (path: string): boolean => !lab.notNeededBy?.[path]?.includes(stage);
    const earlier = ids.slice(0, Math.max(0, ids.indexOf(stage)));
    return earlier.filter((id) => listOwnFiles(lab, id).some(isNeeded));
  });
  return ids.filter((id) => underlying.includes(id) && !stages.includes(id));
}

/** A stage that has no file or stub of its own extends the files that are being written at its point. */
function listOwnFiles(lab: StagedLab, stage: string): string[] {
  const begun = lab.files.flatMap((file) => (file.stage === stage ? file.path : []));
  const withStubs = stubsOf(lab).flatMap((stub) => (stub.stage === stage ? stub.file : []));
  const own = [...begun, ...withStubs];
  return own.length > 0 ? own : listStageFiles(lab, stage);
}
