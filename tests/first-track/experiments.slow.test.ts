import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { finaleLabs } from "@/lib/contract/finale";
import { listStageFiles } from "@/lib/contract/stage-code";
import { TrustedGrader } from "@/lib/grader/trusted/grader";
import { findEffect } from "@/lib/ui/workspace/experiment/effect";
import { viewReport } from "@/lib/ui/workspace/results/view";
import { root } from "@/scripts/shared/built-labs";
import { centralLabs } from "./track";

/** The change that each experiment asks for, in the code of a student who did only the track. */
const changes = [
  ["workqueue", "queue.ts", "if (!this.processing.has(item)) ", ""],
  ["informer", "delta_fifo.ts", 'this.queueAction({ type: "Deleted", object: { key, obj } });', ""],
  ["scheduler", "fit.ts", "capacity - used", "capacity"],
  ["admission-chain", "admission_chain.ts", "await plugin.admit", "plugin.admit"],
  ["raft-election", "hard_state.ts", "this.#disk.sync();", ""],
] as const;

it("covers each component", () => {
  const components = finaleLabs.filter((id) => id !== "raft-log");
  expect(changes.map(([id]) => id).toSorted()).toEqual(components.toSorted());
});

it.each(changes)(
  "shows the predicted failure in %s only after its change",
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
    expect(await runWith(original)).toEqual({ kind: "none" });
    expect(await runWith(`${original}\nthrow new Error("a slip");`)).toEqual({ kind: "other" });
  },
);
