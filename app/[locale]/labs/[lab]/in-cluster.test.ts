import { describe, expect, it } from "vitest";
import { showcaseOf, swappableParts } from "@/cluster/ui/parts";
import { centralShowcases } from "@/cluster/ui/showcase/showcases";
import { builtInDemonstrations } from "@/lib/content/schema/built-in";
import { finishedFiles, finishingStage } from "@/lib/contract/partial-solution";
import { stubsOf } from "@/lib/contract/stage-code";
import type { StepReference } from "@/lib/contract/track";
import { readManifest } from "@/scripts/shared/built-labs";
import { readBuiltInCourse } from "@/tests/helpers/built-in-course";

const { tracks } = await readBuiltInCourse();
const centralLabs = Object.keys(centralShowcases);
const shownFiles = (lab: string) =>
  showcaseOf(lab)?.demonstrations.flatMap(({ file }) => file ?? []) ?? [];

it("lets a track end with the demonstration of each of the cluster's parts", () => {
  const labs = swappableParts.map(({ lab }) => lab).toSorted();
  expect(builtInDemonstrations, "Run npm run record-course.").toEqual(labs);
});

/** The stated minutes of lab work until a finished file has a demonstration. */
function minutesUntilCodeRuns(steps: readonly StepReference[]): number {
  const done = new Map<string, string[]>();
  let minutes = 0;
  for (const { id, stages } of steps.filter(({ kind }) => kind === "lab")) {
    const lab = readManifest(id)!;
    for (const stage of stages ?? lab.groups) {
      minutes += lab.stages[stage.id]!;
      done.set(id, [...(done.get(id) ?? []), stage.id]);
      if (finishedFiles(lab, done.get(id)!).some((path) => shownFiles(id).includes(path)))
        return minutes;
    }
  }
  return Infinity;
}

describe("a student's code runs in the cluster", () => {
  it.each(tracks.filter(({ steps }) => steps.some(({ kind }) => kind === "lab")))(
    "within two hours of lab work on the track $id",
    ({ steps }) => expect(minutesUntilCodeRuns(steps)).toBeLessThanOrEqual(120),
  );

  it.each(centralLabs)("within an hour in the lab %s", (id) =>
    expect(minutesUntilCodeRuns([{ kind: "lab", id }])).toBeLessThanOrEqual(60),
  );
});

it.each(centralLabs)("each stage of %s that finishes a file has a demonstration", (id) => {
  const lab = readManifest(id)!;
  // The cluster has its own informer class and state machine, so it never runs these files.
  const unused = ["informer.ts", "kv.ts"];
  const files = lab.files.filter(({ path, readonly }) => !readonly && !unused.includes(path));
  const stagesOf = (paths: string[]) => new Set(paths.map((path) => finishingStage(lab, path)));
  expect(stagesOf(shownFiles(id))).toEqual(stagesOf(files.map(({ path }) => path)));
});

describe.each(swappableParts)("the part $lab", ({ lab: id }) => {
  const lab = readManifest(id)!;
  const indexOf = (stage: string | undefined) => lab.groups.findIndex((one) => one.id === stage);
  const finishedAt = (path: string) => indexOf(finishingStage(lab, path));

  it("has demonstrations of its own files, in the order of their stages", () => {
    const stages = shownFiles(id).map(finishedAt);
    expect(stages[0]).toBeGreaterThanOrEqual(0);
    expect(stages).toEqual(stages.toSorted((a, b) => a - b));
  });

  it("names as a file's lastStage the last stage that has a stub in it", () => {
    expect(stubsOf(lab).filter(({ file, stage }) => indexOf(stage) > finishedAt(file))).toEqual([]);
  });
});
