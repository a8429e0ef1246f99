import { End } from "../model/arrows";
import { kinds } from "../model/kinds";
import type { Scale } from "../model/scale";
import type { TraceModel } from "../model/trace-model";
import type { View } from "../model/view";

/**
 * The layout of the lanes, in CSS pixels. It is recomputed when the size, the shown processes or
 * the reader's font size change, but never while scrubbing.
 */
export interface Plan {
  readonly width: number;
  /** Left edge of the plot. The names of the lanes stand before it, where no arrow runs. */
  readonly left: number;
  /** The height of the time axis. */
  readonly axis: number;
  /** The height of one row of the fault track, which is between the axis and the lanes. */
  readonly trackRow: number;
  /** Height of axis and fault track together: what stays in place while lanes scroll. */
  readonly head: number;
  readonly laneHeight: number;
  /** Row of each lane, or -1 for one that is hidden. */
  readonly rows: readonly number[];
  /** Height of everything. */
  readonly height: number;
  /** The reader's font size over 16: everything that holds text grows with it. */
  readonly unit: number;
}

export interface PlanInput {
  readonly width: number;
  readonly compact: boolean;
  readonly unit: number;
  readonly hidden: ReadonlySet<string>;
  /** Width of the longest name, in CSS pixels. */
  readonly longestName: number;
}

/** Up to this many lanes get extra height, which gives the arrows' labels more room. */
const maxTallLanes = 3;
/** The height of such a lane in a full viewer. It leaves room for labels below the state marks. */
export const tallLane = 72;
const maxTrackRows = 4;

export function planOf(
  model: TraceModel,
  { width, compact, unit, hidden, longestName }: PlanInput,
): Plan {
  const axis = 22 * unit;
  const trackRow = 18 * unit;
  const trackRows = Math.min(model.faultRows, maxTrackRows);
  const head = axis + trackRows * trackRow + (trackRows > 0 ? 4 : 0);
  const omitted = compact && hasOnlySetupEvents(model) ? "" : undefined;
  const lanes = model.lanes.filter((name) => name !== omitted).length;
  const laneHeight = (lanes > maxTallLanes ? (compact ? 44 : 54) : compact ? 54 : tallLane) * unit;
  let row = 0;
  const rows = model.lanes.map((name) => (hidden.has(name) || name === omitted ? -1 : row++));
  return {
    width,
    axis,
    trackRow,
    head,
    laneHeight,
    rows,
    unit,
    left: Math.min(longestName + 20 * unit, 160 * unit, width / 3),
    height: head + row * laneHeight + 6,
  };
}

/** The kinds of events that only set up a run. Faults have a track of their own. */
const setupKinds: ReadonlySet<string> = new Set(["note", "timer", "fault", "heal"]);

/** Whether the simulation's own lane holds nothing else. In the short stretch that a compact viewer shows, it would be empty. */
function hasOnlySetupEvents({ lanes, trace }: TraceModel): boolean {
  return (
    lanes.length > 1 &&
    trace.events.every(({ process, kind }) => process !== "" || setupKinds.has(kind))
  );
}

/** Middle of a lane, its row scrolled by so many pixels; NaN for a hidden one. */
export function laneY(plan: Plan, lane: number, scroll: number): number {
  const row = plan.rows[lane] ?? -1;
  return row < 0 ? NaN : plan.head + (row + 0.5) * plan.laneHeight - scroll;
}

/** Middle of a row of the fault track. */
export function trackY(plan: Plan, row: number): number {
  return plan.axis + (Math.min(row, maxTrackRows - 1) + 0.5) * plan.trackRow;
}

export function xOf(plan: Plan, view: View, at: number): number {
  return plan.left + (at - view.from) * view.zoom;
}

/** The place of a scale that is under a pixel. */
export function placeAt(plan: Plan, view: View, x: number): number {
  return view.from + (x - plan.left) / view.zoom;
}

/** The share of the way to its receiver at which a lost message's arrow ends. */
const lostAt = { atOnce: 0.42, onArrival: 0.86 };

/** How far along its way a message ends: 1 where it arrives. */
export function reach(end: number): number {
  return end === End.lostAtOnce ? lostAt.atOnce : end === End.lostOnArrival ? lostAt.onArrival : 1;
}

/**
 * The position of an event's mark. y is NaN if its lane is hidden. States are below the lane's
 * line, logs and notes above it, and a loss is where the message's arrow ends.
 */
export function pointOf(
  model: TraceModel,
  scale: Scale,
  plan: Plan,
  view: View,
  scroll: number,
  index: number,
): { readonly x: number; readonly y: number } {
  const kind = kinds[model.kind[index]!]!;
  const x = xOf(plan, view, scale.at[index]!);
  if (kind === "fault" || kind === "heal") {
    const span = model.faults.find(
      (candidate) => candidate.from === index || candidate.to === index,
    );
    return { x, y: trackY(plan, span?.row ?? 0) };
  }
  const y = laneY(plan, model.lane[index]!, scroll);
  if (kind === "state") return { x, y: y + 12 * plan.unit };
  if (kind === "log" || kind === "note") return { x, y: y - 11 * plan.unit };
  const arrow = kind === "drop" ? model.arrowAt[index]! : -1;
  if (arrow < 0 || model.arrows.from[arrow]! < 0 || model.arrows.fromLane[arrow]! < 0)
    return { x, y };
  const start = laneY(plan, model.arrows.fromLane[arrow]!, scroll);
  const share = reach(model.arrows.end[arrow]!);
  const from = xOf(plan, view, scale.at[model.arrows.from[arrow]!]!);
  return {
    x: model.arrows.end[arrow] === End.lostAtOnce ? x : from + (x - from) * share,
    y: start + (y - start) * share,
  };
}
