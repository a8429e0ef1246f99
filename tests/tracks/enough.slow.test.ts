import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import type { SourceFiles } from "@/lib/contract/report";
import { TrustedGrader } from "@/lib/grader/trusted/grader";
import { root } from "@/scripts/shared/built-labs";
import { centralLabs, finishedOnTrack, type TrackLab } from "./track";

/** The student's finished files, and the reference's others. */
const mixOf = (lab: TrackLab): SourceFiles => ({
  ...lab.sources.solution,
  ...finishedOnTrack(lab),
});

it.each(centralLabs)("passes the track's stages of $id without the later ones", async (lab) => {
  const grader = new TrustedGrader(lab.manifest, path.join(root, "build"));
  onTestFinished(() => grader.close());
  const { tests } = (await grader.grade(lab.written, { seed: 1 }))!;
  const failed = tests.filter(
    ({ group, status }) => lab.stages.includes(group) && status !== "passed",
  );
  expect(failed.map(({ id }) => id)).toEqual([]);
  expect((await grader.grade(mixOf(lab), { seed: 1 }))?.verdict).toBe("passed");
});
