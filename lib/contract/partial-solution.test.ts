import { expect, it } from "vitest";
import { filesAfterMilestone } from "./partial-solution";

const lab = {
  groups: [{ id: "a1", splitFrom: "a" }, { id: "a" }, { id: "b" }, { id: "c" }],
  milestoneStage: "b",
  files: [
    { path: "a.ts", stage: "a1", lastStage: "a" },
    { path: "b.ts", stage: "b", lastStage: "c" },
  ],
};

it.each([
  [["a1", "a"], []],
  [["b"], []],
  [["a1", "a", "b"], ["a.ts"]],
  [
    ["a1", "a", "b", "c"],
    ["a.ts", "b.ts"],
  ],
])("takes a draft's finished files only from the milestone on: %j", (passed, files) => {
  expect(filesAfterMilestone(lab, passed)).toEqual(files);
});

it("takes none from a lab without a milestone", () => {
  const plain = { ...lab, milestoneStage: undefined };
  expect(filesAfterMilestone(plain, ["a1", "a", "b"])).toEqual([]);
});
