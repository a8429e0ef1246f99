import { expect, it } from "vitest";
import { isBuiltInLab, recordedCostProblem } from "./recorded-cost";

it("accepts a figure near the measured cost", () => {
  for (const recorded of [80, 100, 150]) expect(recordedCostProblem(recorded, 100)).toBeUndefined();
});

it("refuses any other figure, even if it leads to the same limit", () => {
  for (const recorded of [0, 79, 151]) {
    expect(recordedCostProblem(recorded, 100)).toContain(
      `records ${recorded}, but the measured cost is 100`,
    );
  }
  expect(recordedCostProblem(undefined, 100)).toContain("records no cost");
});

it("applies only to the labs of the built-in course", () => {
  expect(["workqueue", "bank-account"].map(isBuiltInLab)).toEqual([true, false]);
});
