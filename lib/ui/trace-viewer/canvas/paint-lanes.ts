import { processesOf } from "../model/fields";
import type { EventRange } from "../model/downtime";
import { placeOfTime, ticksOf } from "../model/scale";
import { faultLabel } from "../words/tell-fault";
import { ms } from "../words/format";
import { fitLines, fitText } from "./fit-text";
import { type Palette, toneColours } from "./palette";
import { laneY, tallLane, trackY, xOf } from "./plan";
import { eventsInView, type PaintState, x, y } from "./painting";

type Context = CanvasRenderingContext2D;

/** Paints the background of the messages and marks: faults, the lens's spans, and the lanes. */
export function paintGround(ctx: Context, painting: PaintState): void {
  const { plan, palette, model, height } = painting;
  ctx.clearRect(0, 0, plan.width, height);
  paintClipped(ctx, plan.left, plan.head, plan.width - plan.left, height - plan.head, () => {
    paintShades(ctx, painting);
    paintSpans(ctx, painting);
    model.lanes.forEach((_, lane) => paintLane(ctx, painting, lane));
  });
  if (model.faultRows > 0) {
    paintClipped(ctx, plan.left, plan.axis, plan.width - plan.left, plan.head - plan.axis, () =>
      paintTrack(ctx, painting),
    );
  }
  ctx.fillStyle = palette.of.line;
  ctx.fillRect(plan.left - 0.5, plan.axis, 1, height - plan.axis);
  for (const row of plan.rows) {
    const top = plan.head + row * plan.laneHeight - painting.scroll;
    if (row > 0 && top >= plan.head) ctx.fillRect(0, Math.round(top) - 0.5, plan.left, 1);
  }
}

export function paintClipped(
  ctx: Context,
  left: number,
  top: number,
  width: number,
  height: number,
  paint: () => void,
): void {
  ctx.save();
  ctx.beginPath();
  ctx.rect(left, top, width, height);
  ctx.clip();
  paint();
  ctx.restore();
}

/** The left and right pixel of a range of events, clamped to the plot. */
function findEdges(painting: PaintState, { from, to }: EventRange): readonly [number, number] {
  const { plan, model, scale, view, horizon } = painting;
  const end =
    to >= model.size
      ? xOf(plan, view, horizon ?? scale.end) + (horizon === undefined ? plan.width : 0)
      : x(painting, to);
  return [
    Math.max(plan.left - 4, from < 0 ? plan.left - 4 : x(painting, from)),
    Math.min(plan.width + 4, end),
  ];
}

/** Tints the lanes that a fault affects while it lasts. One side of a partition is also hatched. */
function paintShades(ctx: Context, painting: PaintState): void {
  const { model, plan, palette } = painting;
  const half = plan.laneHeight / 2;
  for (const span of model.faults) {
    const [left, right] = findEdges(painting, span);
    if (right <= plan.left || left >= plan.width) continue;
    const affected = processesOf(span.fault);
    const firstSide = span.fault.kind === "partition" ? new Set(span.fault.from) : undefined;
    model.lanes.forEach((name, lane) => {
      const middle = laneY(plan, lane, painting.scroll);
      if (Number.isNaN(middle) || name === "" || (affected.length > 0 && !affected.includes(name)))
        return;
      const top = plan.head + plan.rows[lane]! * plan.laneHeight - painting.scroll;
      ctx.fillStyle = palette.of["warn-soft"];
      ctx.globalAlpha = 0.75;
      ctx.fillRect(left, top, right - left, plan.laneHeight);
      ctx.globalAlpha = 1;
      if (firstSide?.has(name) === true)
        hatch(ctx, left, top, right - left, half * 2, palette.of.warn);
    });
    ctx.fillStyle = palette.of.warn;
    for (const edge of [left, right])
      ctx.fillRect(Math.round(edge) - 0.5, plan.head, 1, painting.height);
  }
}

function hatch(
  ctx: Context,
  left: number,
  top: number,
  width: number,
  height: number,
  colour: string,
): void {
  const gap = 9;
  ctx.save();
  ctx.beginPath();
  ctx.rect(left, top, width, height);
  ctx.clip();
  ctx.beginPath();
  for (let at = left - height - ((left - height) % gap); at < left + width; at += gap) {
    ctx.moveTo(at, top + height);
    ctx.lineTo(at + height, top);
  }
  ctx.strokeStyle = colour;
  ctx.globalAlpha = 0.28;
  ctx.lineWidth = 1;
  ctx.stroke();
  ctx.restore();
}

function paintSpans(ctx: Context, painting: PaintState): void {
  const { plan, palette, scale, view, model, horizon } = painting;
  const inset = 3 * plan.unit;
  const limit = horizon ?? Infinity;
  ctx.font = `500 ${11 * plan.unit}px ${palette.sans}`;
  ctx.textBaseline = "top";
  // Arrows reach the lowest process from above, so its words go below its line where they fit.
  const lowest = model.lanes.findLastIndex((name, lane) => name !== "" && plan.rows[lane]! >= 0);
  const isTall = plan.laneHeight >= tallLane * plan.unit;
  for (const span of painting.spans) {
    const lane = model.lanes.indexOf(span.process);
    const middle = lane < 0 ? NaN : laneY(plan, lane, painting.scroll);
    if (Number.isNaN(middle)) continue;
    const left = xOf(plan, view, placeOfTime(model, scale, span.from));
    const right = Math.min(
      span.to >= model.end ? plan.width + 8 : xOf(plan, view, placeOfTime(model, scale, span.to)),
      xOf(plan, view, Math.min(limit, 1e300)),
    );
    if (right <= plan.left || left >= plan.width || right <= left) continue;
    const top = plan.head + plan.rows[lane]! * plan.laneHeight - painting.scroll + inset;
    const [fill, edge] = toneColours[span.tone];
    const barHeight = plan.laneHeight - inset * 2;
    const visibleLeft = Math.max(left, plan.left - 8);
    ctx.fillStyle = palette.of[fill];
    ctx.beginPath();
    ctx.roundRect(visibleLeft, top, Math.min(right, plan.width + 8) - visibleLeft, barHeight, 4);
    ctx.fill();
    ctx.fillStyle = palette.of[edge];
    if (left > plan.left - 8) ctx.fillRect(left, top + 2, 2, barHeight - 4);
    const textLeft = Math.max(left, plan.left) + 7;
    const room = Math.min(right, plan.width) - textLeft - 4;
    if (room > 18) {
      ctx.fillStyle = palette.of["ink-2"];
      const down = isTall && lane === lowest ? barHeight - 13 * plan.unit : 3 * plan.unit;
      ctx.fillText(fitText(ctx, span.label, room), textLeft, top + down);
    }
  }
}

/** A lane's line: whole while the process runs, double while it is paused, dotted while it is down, and nothing before it exists. */
function paintLane(ctx: Context, painting: PaintState, lane: number): void {
  const { model, plan, palette, height } = painting;
  const at = y(painting, lane);
  if (Number.isNaN(at) || at < plan.head - plan.laneHeight || at > height + plan.laneHeight) return;
  const { born, down, paused } = model.downtimes[lane]!;
  const [start, end] = findEdges(painting, { from: born, to: model.size });
  ctx.lineWidth = 1.5;
  ctx.strokeStyle = palette.of["line-strong"];
  let from = start;
  for (const stretch of down) {
    const [left, right] = findEdges(painting, stretch);
    strokeLine(ctx, from, Math.max(from, left), at, []);
    strokeLine(ctx, left, right, at, [1, 5]);
    from = Math.max(from, right);
  }
  strokeLine(ctx, from, Math.max(from, end), at, []);
  for (const stretch of paused) {
    const [left, right] = findEdges(painting, stretch);
    if (right <= left) continue;
    ctx.fillStyle = palette.of["surface-1"];
    ctx.fillRect(left, at - 2.5, right - left, 5);
    strokeLine(ctx, left, right, at - 2.5, []);
    strokeLine(ctx, left, right, at + 2.5, []);
  }
}

function strokeLine(ctx: Context, from: number, to: number, at: number, dash: number[]): void {
  if (to <= from) return;
  ctx.setLineDash(dash);
  ctx.beginPath();
  ctx.moveTo(from, at);
  ctx.lineTo(to, at);
  ctx.stroke();
  ctx.setLineDash([]);
}

/** Paints a bar for each fault, labeled with the processes that it affects. */
function paintTrack(ctx: Context, painting: PaintState): void {
  const { model, plan, palette, locale } = painting;
  const barHeight = plan.trackRow - 3;
  ctx.font = `500 ${11 * plan.unit}px ${palette.sans}`;
  ctx.textBaseline = "middle";
  for (const span of model.faults) {
    const [left, right] = findEdges(painting, span);
    if (right <= plan.left || left >= plan.width) continue;
    const middle = trackY(plan, span.row);
    ctx.fillStyle = palette.of["warn-soft"];
    ctx.strokeStyle = palette.of.warn;
    ctx.lineWidth = 1;
    ctx.beginPath();
    ctx.roundRect(left + 0.5, middle - barHeight / 2, Math.max(2, right - left - 1), barHeight, 3);
    ctx.fill();
    ctx.stroke();
    const textLeft = Math.max(left, plan.left) + 16 * plan.unit;
    const room = Math.min(right, plan.width) - textLeft - 4;
    if (room > 14) {
      ctx.fillStyle = palette.of["ink-1"];
      ctx.fillText(fitText(ctx, faultLabel(span.fault, locale), room), textLeft, middle + 0.5);
    }
  }
}

/** The marks of the axis that are in view: their pixel and their time. */
function listTicks(painting: PaintState): { readonly at: number; readonly time: number }[] {
  const { plan, view, scale, model } = painting;
  const [first, last] = eventsInView(painting);
  return ticksOf(
    model,
    scale,
    view.from,
    view.from + (plan.width - plan.left) / view.zoom,
    (72 * plan.unit) / view.zoom,
    first,
    last,
  ).map(({ at, time }) => ({ at: Math.round(xOf(plan, view, at)), time }));
}

/** The axis of virtual time, and hair lines where its marks are. */
export function paintAxis(ctx: Context, painting: PaintState): void {
  const { plan, palette, height } = painting;
  ctx.fillStyle = palette.of.line;
  paintClipped(ctx, plan.left, 0, plan.width - plan.left, height, () => {
    ctx.globalAlpha = 0.6;
    for (const { at } of listTicks(painting)) ctx.fillRect(at - 0.5, plan.axis - 3, 1, height);
  });
  ctx.fillRect(0, plan.axis - 0.5, plan.width, 1);
}

/** Left and right edge of a pointer's time on the axis. */
export type Badge = readonly [left: number, right: number];

/** The times of the axis' marks, except where a badge would cover them. */
export function paintTimes(ctx: Context, painting: PaintState, badges: readonly Badge[]): void {
  const { plan, palette, locale } = painting;
  ctx.font = `${11 * plan.unit}px ${palette.sans}`;
  ctx.textBaseline = "middle";
  ctx.fillStyle = palette.of["fig-time"];
  let nextFreeX = plan.left;
  for (const { at, time } of listTicks(painting)) {
    const label = ms(Math.round(time * 10) / 10, locale);
    const half = ctx.measureText(label).width / 2;
    if (at - half < nextFreeX) continue;
    nextFreeX = at + half + 10;
    if (!badges.some(([left, right]) => at + half + 4 > left && at - half - 4 < right))
      ctx.fillText(label, at - half, plan.axis / 2);
  }
}

export interface LaneName {
  readonly text: string;
  /** A word of the reader's language, and not an identifier. */
  readonly isWord: boolean;
}

export function nameFont({ isWord }: LaneName, { sans, mono }: Palette, unit: number): string {
  return `${12 * unit}px ${isWord ? sans : mono}`;
}

/** The names before the lanes. A long one takes two lines. */
export function paintNames(ctx: Context, painting: PaintState, names: readonly LaneName[]): void {
  const { plan, palette, height } = painting;
  ctx.textBaseline = "middle";
  ctx.fillStyle = palette.of["ink-1"];
  paintClipped(ctx, 0, plan.head, plan.left, height - plan.head, () => {
    names.forEach((name, lane) => {
      const at = y(painting, lane);
      if (Number.isNaN(at) || at < plan.head - plan.laneHeight || at > height + plan.laneHeight)
        return;
      ctx.font = nameFont(name, palette, plan.unit);
      const lines = fitLines(ctx, name.text, plan.left - 14);
      lines.forEach((line, index) =>
        ctx.fillText(line, 8, at + (index - (lines.length - 1) / 2) * 14 * plan.unit),
      );
    });
  });
}
