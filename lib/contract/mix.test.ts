import { expect, it } from "vitest";
import { filesAfterMilestone } from "./mix";

const lab = {
  groups: [{ id: "a1", splitFrom: "a" }, { id: "a" }, { id: "b" }, { id: "c" }],
  milestoneStage: "b",
  files: [
    { path: "a.ts", stage: "a1", lastStage: "a" },
    { path: "b.ts", stage: "b", lastStage: "c" },
  ],
};

it.each([
  [["queue/a"], []],
  [["queue/b", "other/a"], []],
  [["queue/a", "queue/b"], ["a.ts"]],
  [
    ["queue/a", "queue/b", "queue/c"],
    ["a.ts", "b.ts"],
  ],
])("takes a draft's finished files only from the milestone on: %j", (passed, files) => {
  expect(filesAfterMilestone("queue", lab, passed)).toEqual(files);
});

it("takes none from a lab without a milestone", () => {
  const plain = { ...lab, milestoneStage: undefined };
  expect(filesAfterMilestone("queue", plain, ["queue/a", "queue/b"])).toEqual([]);
});
