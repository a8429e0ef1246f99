import { expect, it } from "vitest";
import { carryOverHintCounts, hintStages, hintThresholds, hintTitle } from "./hint-stages";

it("hints are grouped by the stage their titles name, in either language", () => {
  const titles = (texts: string[]) =>
    hintStages(texts.map((title) => ({ title }))).map((stage) => [stage.title, stage.steps.length]);
  expect(titles(["Stage 1: a", "Stage 1: b", "Stage 2: c"])).toEqual([
    ["Stage 1", 2],
    ["Stage 2", 1],
  ]);
  expect(titles(["第 1 阶段：甲", "第 2 阶段：乙"])).toEqual([
    ["第 1 阶段", 1],
    ["第 2 阶段", 1],
  ]);
  expect(titles(["a nudge", "an answer"])).toEqual([["", 2]]);
  expect(hintTitle("第 1 阶段：甲：乙")).toBe("甲：乙");
});

it("keeps the counts of a stage's hints when others are added between them", () => {
  const added = { isAdded: true };
  expect(hintThresholds([{}, {}, {}])).toEqual([1, 2, 3]);
  expect(hintThresholds([{}, added, {}])).toEqual([1, 1.5, 2]);
  expect(hintThresholds([added, added, {}, added])).toEqual([0.5, 0.75, 1, 1.5]);
});

it("keeps the hints open that were opened before a lab was split", () => {
  const groups = [{ id: "list", splitFrom: "watch" }, { id: "watch" }, { id: "store" }];
  const lab = { groups, formerHints: [["store"], ["watch"]] };
  expect(carryOverHintCounts([1, 2], lab, 3)).toEqual([2, 2, 1]);
  expect(carryOverHintCounts([1, 2, 0], lab, 3)).toEqual([1, 2, 0]);
  const shared = { groups, formerHints: [["store", "watch"]] };
  expect(carryOverHintCounts([2], shared, 3)).toEqual([2, 2, 2]);
});
