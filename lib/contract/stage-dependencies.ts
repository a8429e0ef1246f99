/** Says which stages of a lab build on each other's code. */
import type { LabDefinition } from "./lab";
import { listStageFiles, type StagedLab, stubsOf } from "./stage-code";

export type MeasuredLab = StagedLab & Pick<LabDefinition, "notNeededBy">;

/** The ids of the earlier stages that these stages need, and of those that they need in turn. */
export function listUnderlyingStages(lab: MeasuredLab, stages: readonly string[]): string[] {
  const ids = lab.groups.map(({ id }) => id);
  const needed = new Set(stages);

  // A set's iterator also visits the stages that the loop adds.
  for (const stage of needed) {
    const earlier = ids.slice(0, Math.max(0, ids.indexOf(stage)));
    for (const id of earlier) if (buildsOn(lab, stage, id)) needed.add(id);
  }

  return ids.filter((id) => needed.has(id) && !stages.includes(id));
}

/** A stage builds on every earlier one, unless the lab has measured otherwise. */
function buildsOn(lab: MeasuredLab, stage: string, earlier: string): boolean {
  return listOwnFiles(lab, earlier).some((path) => !lab.notNeededBy?.[path]?.includes(stage));
}

/** A stage that has no file or stub of its own extends the files that are being written at its point. */
function listOwnFiles(lab: StagedLab, stage: string): string[] {
  const begun = lab.files.flatMap((file) => (file.stage === stage ? file.path : []));
  const withStubs = stubsOf(lab).flatMap((stub) => (stub.stage === stage ? stub.file : []));
  const own = [...begun, ...withStubs];
  return own.length > 0 ? own : listStageFiles(lab, stage);
}
