import { expect, it } from "vitest";
import { milestoneStages } from "@/lib/contract/stages";
import { countStageLines } from "@/lib/grader/publish/stages/stage-lines";
import { centralLabs } from "./track";

const labs = centralLabs.map((lab) => ({
  ...lab,
  lines: countStageLines(lab.manifest, lab.sources.solution).filter((_, index) =>
    lab.stages.includes(lab.manifest.groups[index]!.id),
  ),
}));

it.each(labs)("takes $id from its first stage to its milestone or end", ({ manifest, stages }) => {
  const all = manifest.groups.map(({ id }) => id);
  expect(stages).toEqual(manifest.milestone ? milestoneStages(manifest) : all);
});

it.each(labs)("opens $id with at most 12 lines, and goes on with at most 30", ({ lines }) => {
  expect(lines[0]).toBeLessThanOrEqual(12);
  expect(Math.max(...lines)).toBeLessThanOrEqual(30);
  // Only a last stage, which runs the whole component under faults, may need no new code.
  expect(lines.slice(0, -1)).not.toContain(0);
});

it("asks for at most 700 lines in the six central labs", () => {
  expect(labs).toHaveLength(6);
  const total = labs.flatMap(({ lines }) => lines).reduce((sum, count) => sum + count);
  expect(total).toBeLessThanOrEqual(700);
});
