/** Grades the code that students wrote with release 1.3 by today's tests. */
import { afterAll, describe, expect, it } from "vitest";
import { listPassingStages } from "@/lib/contract/report-stages";
import { createGraderPool } from "@/lib/grader/server/pool";
import { centralLabs, listStepStages, releasedCourse } from "./v1.3/labs";
import { expectPassed, grade } from "./released-grades";

const sandbox = createGraderPool({ size: 1 });
afterAll(() => sandbox.close());

describe.each(centralLabs)("the lab $id", (lab) => {
  const { solution, alternative, onTrack } = lab.released;

  it.each(Object.entries({ reference: solution, ...(alternative && { alternative }) }))(
    "passes the %s of 1.3",
    async (_name, files) => expectPassed(await grade(sandbox, lab, files)),
  );

  it("passes the first track's stages with the code that passed them in 1.3", async () => {
    const step = releasedCourse.tracks[0]!.steps.find((each) => each.lab === lab.id)!;
    const passing = listPassingStages(await grade(sandbox, lab, onTrack));
    expect(passing).toEqual(expect.arrayContaining(listStepStages(lab, step.stages)));
  });
});
