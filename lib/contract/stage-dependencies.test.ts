import { expect, it } from "vitest";
import { listUnderlyingStages } from "./stage-dependencies";

const lab = {
  groups: ["chain", "plugin", "dispatch", "backoff"].map((id) => ({ id })),
  files: [
    { path: "chain.ts", stage: "chain", lastStage: "dispatch" },
    { path: "plugin.ts", stage: "plugin" },
    { path: "backoff.ts", stage: "backoff" },
  ],
  starter: {},
};

it("assumes that a stage builds on all earlier ones, also without importing their files", () => {
  expect(listUnderlyingStages(lab, ["backoff"])).toEqual(["chain", "plugin", "dispatch"]);
});

it.each([
  [["dispatch"], ["chain"]],
  [["backoff"], ["plugin"]],
  [
    ["dispatch", "backoff"],
    ["chain", "plugin"],
  ],
])("leaves out the stages whose files %j can do without", (stages, expected) => {
  const notNeededBy = { "chain.ts": ["backoff"], "plugin.ts": ["dispatch"] };

  expect(listUnderlyingStages({ ...lab, notNeededBy }, stages)).toEqual(expected);
});
