import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { listStageFiles } from "@/lib/contract/stage-code";
import { TrustedGrader } from "@/lib/grader/trusted/grader";
import { findEffect } from "@/lib/ui/workspace/experiment/effect";
import { viewReport } from "@/lib/ui/workspace/results/view";
import { root } from "@/scripts/shared/built-labs";
import { centralLabs } from "./track";

/** The change that each experiment asks for, in the code of a student who did only the track. */
const changes = [
  ["workqueue", "queue.ts", "if (!this.processing.has(item)) ", ""],
  ["raft-election", "hard_state.ts", "this.#disk.sync();", ""],
] as const;

it("covers each experiment", () => {
  const offered = centralLabs.filter(({ manifest }) => manifest.experiment).map(({ id }) => id);
  expect(changes.map(([id]) => id).toSorted()).toEqual(offered.toSorted());
});

it.each(changes)(
  "tells the story of the predicted failure in %s only after its change",
  async (id, file, before, after) => {
    const { manifest, stages, written } = centralLabs.find((lab) => lab.id === id)!;
    const experiment = manifest.experiment!;
    expect(listStageFiles(manifest, experiment.stage)).toContain(file);
    const grader = new TrustedGrader(manifest, path.join(root, "build"));
    onTestFinished(() => grader.close());
    const original = written[file]!;
    async function runWith(text: string) {
      const files = { ...written, [file]: text };
      const report = (await grader.grade(files, { seed: 1 }, 240_000))!;
      return findEffect(experiment, viewReport(manifest, { report, files, before: stages }));
    }
    expect(await runWith(original.replace(before, after))).toMatchObject({
      kind: "shown",
      test: { id: experiment.tests[0] },
    });
    // A report has only a few traces, so the page runs a later failure again, alone.
    const broken = { ...written, [file]: original.replace(before, after) };
    const alone = await grader.grade(
      broken,
      { seed: 1, only: experiment.tests.slice(0, 1) },
      240_000,
    );
    expect(alone?.tests.find(({ failure }) => failure)?.story?.length).toBeGreaterThan(2);
    expect(await runWith(original)).toEqual({ kind: "none" });
    expect(await runWith(`${original}\nthrow new Error("a slip");`)).toEqual({ kind: "other" });
  },
);
