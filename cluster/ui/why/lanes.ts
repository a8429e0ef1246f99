/** The layout of a chain as a chart: a lane for each component, and a column for each step. Lengths are in rem. */
import type { Text } from "@/lib/contract/text";
import type { Step } from "@/cluster/tools/why/explanation";
import { say } from "@/cluster/tools/why/words";

export interface Lane {
  readonly key: string;
  readonly kind: "person" | "process" | "cluster" | "unknown";
  readonly name: Text;
}

/** The box that represents a step in the chart. */
export interface Station {
  readonly step: Step;
  /** An index of {@link Layout.lanes}. */
  readonly lane: number;
  /** Its center. */
  readonly x: number;
  readonly y: number;
}

type Point = readonly [x: number, y: number];

export interface Arrow {
  /** The numbers of the cause and of its effect. */
  readonly from: number;
  readonly to: number;
  /** Its start, its corners and its tip. */
  readonly points: readonly Point[];
}

export interface Layout {
  readonly lanes: readonly Lane[];
  readonly stations: readonly Station[];
  readonly arrows: readonly Arrow[];
  /** Whether a station has room for a caption beside its number. */
  readonly hasCaptions: boolean;
  readonly station: { readonly width: number; readonly height: number };
  readonly columnWidth: number;
  readonly laneHeight: number;
}

const personIds = ["you", "someone", "client"];

export function laneOf({ kind, component }: Step): Lane {
  if (!component) {
    return kind === "finding" || kind === "action"
      ? { key: "cluster", kind: "cluster", name: say("The cluster", "集群") }
      : { key: "unknown", kind: "unknown", name: say("No record", "没有记录") };
  }
  const { id, name, process } = component;
  // A controller keeps its lane when another replica becomes the leader, but each node has its own kubelet.
  const key = id === "kubelet" ? `${id} ${process}` : id;
  const en = name.en.replace(/^The (.)/, (_, first: string) => first.toUpperCase());
  return { key, kind: personIds.includes(id) ? "person" : "process", name: { ...name, en } };
}

/** An arrow that passed behind a station would seem to come from it, so it goes around, between two lanes. */
function routeArrow(from: Station, to: Station, layout: Omit<Layout, "arrows">): Point[] {
  const { stations, station, laneHeight } = layout;
  const halfWidth = station.width / 2;
  const halfHeight = station.height / 2;
  const isBlocked = stations.some(({ lane, x }) => lane === to.lane && x > from.x && x < to.x);
  // 1 if the arrow goes down, -1 if it goes up, and 0 within one lane.
  const direction = Math.sign(to.y - from.y);
  const tip: Point = [to.x - halfWidth, to.y];
  if (!isBlocked && direction === 0) return [[from.x + halfWidth, from.y], tip];
  const start: Point = [from.x + station.width / 8, from.y + (direction || -1) * halfHeight];
  if (!isBlocked) return [start, [start[0], to.y], tip];
  const side = -(direction || 1);
  const x = to.x - station.width / 8;
  const y = to.y + (side * laneHeight) / 2;
  return [start, [start[0], y], [x, y], [x, to.y + side * halfHeight]];
}

/** @param room the width that the columns may take without scrolling */
export function layOut(steps: readonly Step[], room: number): Layout {
  const lanes = [...new Map(steps.map(laneOf).map((lane) => [lane.key, lane])).values()];
  const columnWidth = Math.min(10, Math.max(2.25, room / steps.length));
  const hasCaptions = columnWidth >= 6.25;
  const laneHeight = hasCaptions ? 3.25 : 2.5;
  const station = hasCaptions
    ? { width: Math.min(8, columnWidth - 0.875), height: 2.375 }
    : { width: 1.5, height: 1.5 };
  const stations = steps.map((step, column): Station => {
    const { key } = laneOf(step);
    const lane = lanes.findIndex((one) => one.key === key);
    return { step, lane, x: (column + 0.5) * columnWidth, y: (lane + 0.5) * laneHeight };
  });
  const layout = { lanes, stations, hasCaptions, station, columnWidth, laneHeight };
  const arrows = stations.flatMap((to) =>
    to.step.causes.flatMap((number): Arrow | [] => {
      const from = stations[number - 1];
      if (!from || from.x >= to.x) return [];
      return { from: number, to: to.step.number, points: routeArrow(from, to, layout) };
    }),
  );
  return { ...layout, arrows };
}
