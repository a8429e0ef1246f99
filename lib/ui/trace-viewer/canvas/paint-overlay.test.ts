import { expect, it } from "vitest";
import { scaleOf } from "../model/scale";
import { traceOf } from "../model/testing";
import { modelOf } from "../model/trace-model";
import { fit } from "../model/view";
import { paintOverlay } from "./paint-overlay";
import type { PaintState } from "./painting";
import { laneY, planOf } from "./plan";

const pause = { kind: "pause", at: 1, for: 9, process: "a" };
const model = modelOf(
  traceOf(
    ["a"],
    [
      [0, "a", "start"],
      [1, "", "fault", -1, pause],
      [10, "", "heal", 1, pause],
      [12, "a", "timer", 0],
    ],
  ),
);
const plan = planOf(model, {
  width: 300,
  compact: true,
  unit: 1,
  hidden: new Set(),
  longestName: 40,
});

/** Selects an event, and returns the height of each horizontal line that is drawn. */
function horizontalLines(at: number): number[] {
  const heights: number[] = [];
  let startY = NaN;
  const methods: Record<string | symbol, unknown> = {
    measureText: () => ({ width: 10 }),
    moveTo: (_x: number, y: number) => (startY = y),
    lineTo: (_x: number, y: number) => y === startY && heights.push(y),
  };
  const ctx = new Proxy({} as CanvasRenderingContext2D, {
    get: (_target, name) => methods[name] ?? (() => {}),
  });
  const scale = scaleOf(model, "time");
  const view = fit(scale, plan.width - plan.left);
  const palette = { of: {} };
  const painting = { model, scale, view, plan, palette, locale: "en", scroll: 0, height: 100 };
  const pointers = { at, time: model.time[at]!, hovered: -1, pinned: undefined };
  paintOverlay(ctx, painting as unknown as PaintState, pointers);
  return heights;
}

it("links a selected event to its cause, but draws no line through a fault's label", () => {
  expect(horizontalLines(3)).toEqual([laneY(plan, model.lane[3]!, 0)]);
  expect(horizontalLines(1)).toEqual([]);
  expect(horizontalLines(2)).toEqual([]);
});
