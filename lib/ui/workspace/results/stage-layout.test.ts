import { expect, it } from "vitest";
import { layOutStages } from "./stage-layout";
import type { GroupView, ReportView } from "./view";

function viewOf(states: readonly GroupView["state"][], failing: number): ReportView {
  const groups = states.map((state, index) => ({
    id: `stage ${index + 1}`,
    state,
    isBroken: state === "at-work",
    tests: [{ id: `test ${index + 1}` }],
  }));
  return { groups, firstFailure: groups[failing]!.tests[0] } as unknown as ReportView;
}

const idsOf = (groups: readonly GroupView[]) => groups.map(({ id }) => id);

it("folds the stages after the next one, unless the student has begun them", () => {
  const usual = { onServer: false, inExperiment: false };
  const later = ["not-begun", "not-begun", "not-begun"] as const;
  expect(idsOf(layOutStages(viewOf(["at-work", ...later], 0), usual).folded)).toEqual([
    "stage 3",
    "stage 4",
  ]);
  expect(layOutStages(viewOf(["at-work", ...later, "begun"], 0), usual).folded).toEqual([]);
});

it("lists only an experiment's own stage, and calls no stage broken", () => {
  const view = viewOf(["at-work", "done", "at-work"], 2);
  const { listed, folded } = layOutStages(view, { onServer: false, inExperiment: true });
  expect(idsOf(listed)).toEqual(["stage 3"]);
  expect(idsOf(folded)).toEqual(["stage 1", "stage 2"]);
  expect([...listed, ...folded].filter(({ isBroken }) => isBroken)).toEqual([]);
});
