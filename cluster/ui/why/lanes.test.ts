import { expect, it } from "vitest";
import { componentOf } from "@/cluster/tools/why/components";
import type { Step } from "@/cluster/tools/why/explanation";
import { layOut } from "./lanes";

type Sketch = readonly [process: string | undefined, causes: number[], kind?: Step["kind"]];

const chain = (...sketches: readonly Sketch[]): Step[] =>
  sketches.map(([process, causes, kind = "write"], i) => ({
    ...(process && { component: componentOf({ process }) }),
    number: i + 1,
    time: i,
    kind,
    causes,
    text: { en: "", zh: "" },
    details: [],
    seen: [],
  }));

it("has one lane for the replicas of a component, and one for each kubelet", () => {
  const steps = chain(
    [undefined, [], "unknown"],
    ["scheduler", [1]],
    ["n1", [2]],
    ["scheduler-2", [3]],
    ["n2", [4]],
    [undefined, [5], "finding"],
  );
  const { lanes, stations } = layOut(steps, 60);
  expect(lanes.map(({ name }) => name.en)).toEqual([
    "No record",
    "Scheduler",
    "Kubelet on n1",
    "Kubelet on n2",
    "The cluster",
  ]);
  expect(stations.map(({ lane }) => lane)).toEqual([0, 1, 2, 1, 3, 4]);
});

it.each([12, 60])("leads no arrow through a station, with %i rem of room", (room) => {
  const steps = chain(
    ["scheduler", []],
    ["n1", []],
    ["scheduler", [2]],
    ["n1", [1, 2]],
    ["scheduler", [1, 2, 3, 4]],
  );
  const { arrows, stations, station } = layOut(steps, room);
  /** The stations that a horizontal or vertical line touches. */
  const touched = ([x1, y1]: readonly number[], [x2, y2] = [x1, y1] as readonly number[]) =>
    stations
      .filter(({ x }) => Math.min(x1!, x2!) <= x + station.width / 2)
      .filter(({ x }) => Math.max(x1!, x2!) >= x - station.width / 2)
      .filter(({ y }) => Math.min(y1!, y2!) <= y + station.height / 2)
      .filter(({ y }) => Math.max(y1!, y2!) >= y - station.height / 2)
      .map(({ step }) => step.number);
  expect(arrows).toHaveLength(7);
  for (const { from, to, points } of arrows) {
    expect([touched(points[0]!), touched(points.at(-1)!)]).toEqual([[from], [to]]);
    expect(points.slice(1).flatMap((point, i) => touched(points[i]!, point))).toEqual([from, to]);
  }
});

it("drops the captions before it scrolls", () => {
  const steps = chain(...Array<Sketch>(8).fill(["n1", []]));
  expect(layOut(steps, 64)).toMatchObject({ hasCaptions: true, columnWidth: 8 });
  expect(layOut(steps, 24)).toMatchObject({ hasCaptions: false, columnWidth: 3 });
  expect(layOut(steps, 8).columnWidth).toBeGreaterThan(layOut(steps, 8).station.width);
});
