/**
 * Grades the code that students wrote with release 1.3 by today's tests. Its finished solutions have
 * the same code as those of 1.2, which v1.2-labs grades in the sandbox.
 */
import { afterAll, describe, expect, it } from "vitest";
import { listPassingStages } from "@/lib/contract/report-stages";
import { createTrustedPool } from "../helpers/trusted-pool";
import { centralLabs, listStepStages, releasedCourse } from "./v1.3/labs";
import { grade } from "./released-grades";

const pool = createTrustedPool();
afterAll(() => pool.close());

describe.each(centralLabs)("the lab $id", (lab) => {
  it("passes the first track's stages with the code that passed them in 1.3", async () => {
    const step = releasedCourse.tracks[0]!.steps.find((each) => each.lab === lab.id)!;
    const passing = listPassingStages(await grade(pool, lab, lab.released.onTrack));
    expect(passing).toEqual(expect.arrayContaining(listStepStages(lab, step.stages)));
  });
});
