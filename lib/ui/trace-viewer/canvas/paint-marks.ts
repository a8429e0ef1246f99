import { bisectLeft } from "d3-array";
import { familyOf, kinds } from "../model/kinds";
import { familyColour } from "./palette";
import { pathOf, shapes } from "./shapes";
import { eventsInView, point, type PaintState, x, y } from "./painting";

type Context = CanvasRenderingContext2D;

/** Closer together than this many pixels on average, events are drawn as bars whose height is their number; only landmarks keep their shape. */
const minEventSpacing = 1.6;
/** Pixels that two equal landmarks of a lane must be apart for both to be drawn. */
const minLandmarkSpacing = 8;

export function paintMarks(ctx: Context, painting: PaintState): void {
  const [first, last] = eventsInView(painting);
  if (last - first > (painting.plan.width - painting.plan.left) / minEventSpacing) {
    paintBars(ctx, painting, first, last);
    paintLandmarks(ctx, painting, first, last);
    return;
  }
  for (let index = first; index <= last; index++) {
    // An arrow's tip is the mark of its delivery.
    if (painting.shown[index] === 1 && kinds[painting.model.kind[index]!] !== "deliver")
      paintMark(ctx, painting, index);
  }
}

function paintLandmarks(ctx: Context, painting: PaintState, first: number, last: number): void {
  const { landmarks, lane, kind } = painting.model;
  const lastDrawnX = new Map<number, number>();
  for (
    let place = bisectLeft(landmarks, first);
    place < landmarks.length && landmarks[place]! <= last;
    place++
  ) {
    const index = landmarks[place]!;
    // One key for each pair of lane and kind. There are fewer than 32 kinds.
    const slot = lane[index]! * 32 + kind[index]!;
    const at = x(painting, index);
    if (
      painting.shown[index] === 0 ||
      at - (lastDrawnX.get(slot) ?? -Infinity) < minLandmarkSpacing
    )
      continue;
    lastDrawnX.set(slot, at);
    paintMark(ctx, painting, index);
  }
  if (painting.focus !== undefined && painting.shown[painting.focus] === 1)
    paintMark(ctx, painting, painting.focus);
}

function paintMark(ctx: Context, painting: PaintState, index: number): void {
  const { palette, plan, model } = painting;
  const at = point(painting, index);
  if (Number.isNaN(at.y)) return;
  const kind = kinds[model.kind[index]!]!;
  const colour =
    kind === "crash" || kind === "drop"
      ? palette.of.fail
      : palette.of[familyColour[familyOf(kind)]];
  const { fill, line, cut } = shapes[kind];
  ctx.save();
  ctx.translate(at.x, at.y);
  ctx.scale(plan.unit, plan.unit);
  if (line !== undefined) {
    // The lane's line and the arrow end at the mark.
    if (kind !== "drop" && kind !== "crash") {
      ctx.fillStyle = palette.of["surface-1"];
      ctx.fill(pathOf(line));
    }
    ctx.lineWidth = kind === "crash" ? 2.5 : 1.75;
    ctx.strokeStyle = colour;
    ctx.stroke(pathOf(line));
  }
  if (fill !== undefined) {
    ctx.fillStyle = colour;
    ctx.fill(pathOf(fill));
  }
  if (cut !== undefined) {
    ctx.lineWidth = 1.75;
    ctx.strokeStyle = palette.of["surface-1"];
    ctx.stroke(pathOf(cut));
  }
  ctx.restore();
}

/** The width of one bar in pixels. */
const columnWidth = 3;

function paintBars(ctx: Context, painting: PaintState, first: number, last: number): void {
  const { plan, model, palette, scale, view } = painting;
  const columns = Math.ceil((plan.width - plan.left) / columnWidth) + 1;
  const counts = new Float32Array(columns * model.lanes.length);
  let maxCount = 1;
  const { at: places } = scale;
  const offset = view.from;
  const perColumn = view.zoom / columnWidth;
  for (let index = first; index <= last; index++) {
    if (painting.shown[index] === 0) continue;
    const at = Math.floor((places[index]! - offset) * perColumn);
    if (at < 0 || at >= columns) continue;
    const slot = model.lane[index]! * columns + at;
    counts[slot]! += 1;
    if (counts[slot]! > maxCount) maxCount = counts[slot]!;
  }
  ctx.fillStyle = palette.of["fig-process"];
  const tallest = plan.laneHeight * 0.3;
  model.lanes.forEach((_, lane) => {
    const middle = y(painting, lane);
    if (Number.isNaN(middle)) return;
    for (let at = 0; at < columns; at++) {
      const count = counts[lane * columns + at]!;
      if (count === 0) continue;
      const halfHeight = 1.5 + tallest * (Math.log1p(count) / Math.log1p(maxCount));
      ctx.fillRect(
        plan.left + at * columnWidth,
        middle - halfHeight,
        columnWidth - 0.5,
        halfHeight * 2,
      );
    }
  });
}
