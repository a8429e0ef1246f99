/** Proves that each lab step can be done without the lab's other stages. `LAB=cni STAGES=bridge,routes` tries other stages. */
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { finishedFiles } from "@/lib/contract/partial-solution";
import { TrustedGrader } from "@/lib/grader/trusted/grader";
import { labSources } from "@/lib/lab-folder/sources";
import { readManifest, root } from "@/scripts/shared/built-labs";
import { deriveSolution } from "./derive-solution";
import {
  course,
  findWrittenFolder,
  listLabSteps,
  listPassedStages,
  readWrittenFiles,
  type LabStep,
} from "./steps";

function listSteps(): LabStep[] {
  const { LAB, STAGES } = process.env;
  if (LAB && STAGES) return [{ lab: LAB, stages: STAGES.split(",") }];
  const journeys = [...course.tracks.map(({ steps }) => steps), course.path!.start];
  const steps = journeys.flatMap(listLabSteps);
  const distinct = new Map(steps.map((step) => [JSON.stringify(step), step]));
  // The lab's own check proves a step that takes all stages.
  return [...distinct.values()].filter(
    ({ lab, stages }) => stages.length < readManifest(lab)!.groups.length,
  );
}

const steps = listSteps().map((step) => [step.lab, step.stages.join(", "), step] as const);

it.each(steps)("passes %s with only the stages %s", async (lab, _names, step) => {
  const manifest = readManifest(lab)!;
  const ids = manifest.groups.map(({ id }) => id);
  expect(ids).toEqual(expect.arrayContaining([...step.stages]));
  const { solution } = labSources(path.join(root, "labs", lab), manifest);
  const derived = deriveSolution(manifest, solution, step.stages);
  const written = readWrittenFiles(step);
  const advice = `Mark their statements in the reference, or write the files without them in ${findWrittenFolder(step)}`;
  if (Object.keys(written).length === 0)
    expect(derived.mixedIn, `Other stages share these stages' code. ${advice}`).toEqual([]);

  const grader = new TrustedGrader(manifest, path.join(root, "build"));
  onTestFinished(() => grader.close());
  const files = { ...derived.files, ...written };
  const report = await grader.grade(files, { seed: 1 });
  expect(report, "The files do not compile, or never finish").toBeDefined();
  const listFailures = (stage: string) =>
    report!.tests.filter(({ group, status }) => group === stage && status !== "passed");
  const failures = step.stages.flatMap(listFailures);
  expect(failures.map(({ id, failure }) => [id, failure?.thrown ?? failure?.message?.en])).toEqual(
    [],
  );
  const passing = ids.filter((id) => listFailures(id).length === 0);
  expect(passing, `Other stages pass too. ${advice}`).toEqual(listPassedStages(step));

  // In the cluster, the student's finished files run with the reference's other files.
  const finished = finishedFiles(manifest, passing).map((file) => [file, files[file]!]);
  const mix = { ...solution, ...Object.fromEntries(finished) };
  expect((await grader.grade(mix, { seed: 1 }))?.verdict).toBe("passed");
});
