/** Says what stands between some of a lab's stages and its exercise "Break it". */
import { least } from "d3-array";
import { listUnderlyingStages, type MeasuredLab } from "./stage-dependencies";

/**
 * The numbers of the fewest further stages that reach one of the bugs, with the stages that they
 * build on. The list is empty if a bug has been reached.
 * @param stagesByBug the ids of the stages that each bug needs
 */
export function listMissingStages(
  lab: MeasuredLab,
  stagesByBug: readonly (readonly string[])[],
  hasStage: (id: string) => boolean,
): number[] {
  const numbersByBug = stagesByBug.map((needed) => {
    const missing = needed.filter((id) => !hasStage(id));
    const toWrite = [...missing, ...listUnderlyingStages(lab, missing)];
    return lab.groups.flatMap(({ id }, index) =>
      toWrite.includes(id) && !hasStage(id) ? index + 1 : [],
    );
  });
  return least(numbersByBug, ({ length }) => length) ?? [];
}
