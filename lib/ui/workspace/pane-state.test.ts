import { expect, it } from "vitest";
import type { PaneName } from "./context";
import {
  findFrontPane,
  initialPanes,
  type PaneAction,
  paneReducer,
  type PaneState,
} from "./pane-state";
import type { Layout } from "./use-layout";

type Step = [PaneAction["type"], PaneName];

function takeSteps(layout: Layout, ...steps: Step[]): PaneState {
  return steps.map(([type, pane]) => ({ type, pane, layout })).reduce(paneReducer, initialPanes);
}

it("keeps the results in front while the student goes to the code, in any window", () => {
  const state = takeSteps("side", ["show", "results"], ["show", "editor"]);
  expect(findFrontPane(state, "instructions", "side")).toBe("results");
  expect(findFrontPane(state, "instructions", "wide")).toBe("instructions");
  expect(findFrontPane(state, "results", "wide")).toBe("results");
  expect(findFrontPane(state, "instructions", "tabs")).toBe("editor");
});

it("expands only the column of the pane that is needed", () => {
  const steps: Step[] = [
    ["collapse", "instructions"],
    ["show", "results"],
  ];
  expect(takeSteps("side", ...steps).collapsed).toEqual([]);
  expect(takeSteps("wide", ...steps).collapsed).toEqual(["instructions"]);
});

it("restores a maximized column when another one is needed", () => {
  const maximize: Step = ["toggle-maximized", "dock"];
  expect(takeSteps("side", maximize, ["show", "results"]).maximized).toBe("results");
  expect(takeSteps("side", maximize, ["show", "editor"]).maximized).toBeUndefined();
  expect(takeSteps("side", maximize, maximize).maximized).toBeUndefined();
});
