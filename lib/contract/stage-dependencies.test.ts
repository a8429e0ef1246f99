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

it("leaves out the stages whose files a stage can do without", () => {
  const notNeededBy = { "plugin.ts": ["dispatch"] };

  expect(listUnderlyingStages({ ...lab, notNeededBy }, ["dispatch"])).toEqual(["chain"]);
});

it("includes what the needed stages need in turn", () => {
  const notNeededBy = { "chain.ts": ["backoff"] };

  expect(listUnderlyingStages({ ...lab, notNeededBy }, ["backoff"])).toEqual(["chain", "plugin"]);
});
