import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { Session } from "@/cluster/session/session";
import { finishedFiles } from "@/lib/contract/mix";
import type { SourceFiles } from "@/lib/contract/report";
import { TrustedGrader } from "@/lib/grader/trusted/grader";
import { drain } from "@/lib/sim/testing/drain";
import { compileChangedFiles } from "@/scripts/build-tools/cluster/kit";
import { root } from "@/scripts/shared/built-labs";
import { builtKit } from "@/scripts/shared/cluster/built";
import { centralLabs, type TrackLab } from "./track";

/** The student's finished files, and the reference's others. */
function mixOf({ manifest, sources, stages, written }: TrackLab): SourceFiles {
  const own = finishedFiles(manifest, stages).map((file) => [file, written[file]]);
  return { ...sources.solution, ...Object.fromEntries(own) };
}

it.each(centralLabs)("passes the track's stages of $id without the later ones", async (lab) => {
  const grader = new TrustedGrader(lab.manifest, path.join(root, "build"));
  onTestFinished(() => grader.close());
  const { tests } = (await grader.grade(lab.written, { seed: 1 }))!;
  const failed = tests.filter(({ group, status }) => lab.stages.includes(group) && status !== "passed");
  expect(failed.map(({ id }) => id)).toEqual([]);
  expect((await grader.grade(mixOf(lab), { seed: 1 }))?.verdict).toBe("passed");
});

it("runs a Deployment on the parts that the track's stages finish", async () => {
  const parts = centralLabs.map(async (lab) => [
    lab.id,
    await compileChangedFiles(lab.sources, mixOf(lab)),
  ]);
  const replacements = Object.fromEntries(await Promise.all(parts));
  const session = new Session({ kit: builtKit(), drain, seed: 1, nodes: 3, replacements });
  const output = await session.play([
    "kubectl create deployment shop --image=nginx --replicas=3",
    "kubectl rollout status deployment/shop",
  ]);
  expect(output).toContain("successfully rolled out");
});
