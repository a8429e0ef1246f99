import { arrowsBetween, End } from "../model/arrows";
import { type Line, paintLabels } from "./paint-labels";
import { reach, xOf } from "./plan";
import { eventsInView, type PaintState, x, y } from "./painting";

type Context = CanvasRenderingContext2D;

/** Closer together than this many pixels on average, messages are told as shades between lanes. */
const closest = 5;

export function paintMessages(ctx: Context, painting: PaintState): void {
  const [first, last] = eventsInView(painting);
  const { from, to } = painting.model.arrows;
  const { shown } = painting;
  const seen: number[] = [];
  arrowsBetween(painting.model.arrows, first, last, (arrow) => {
    const send = from[arrow]!;
    const end = to[arrow]!;
    if ((send >= 0 && shown[send] === 1) || (end >= 0 && shown[end] === 1)) seen.push(arrow);
  });
  if (seen.length > (painting.plan.width - painting.plan.left) / closest)
    paintTraffic(ctx, painting, seen);
  else paintArrows(ctx, painting, seen);
}

function paintArrows(ctx: Context, painting: PaintState, seen: readonly number[]): void {
  const { palette, model, plan } = painting;
  const lines = seen.flatMap((arrow) => lineOf(painting, arrow) ?? []);
  const families = { whole: [] as Line[], broken: [] as Line[], copies: [] as Line[] };
  for (const line of lines) {
    const { end, copy } = model.arrows;
    (end[line.arrow] !== End.arrived
      ? families.broken
      : copy[line.arrow] === 1
        ? families.copies
        : families.whole
    ).push(line);
  }
  ctx.lineWidth = 1.25;
  ctx.strokeStyle = palette.of["fig-message"];
  stroke(ctx, families.whole, []);
  stroke(ctx, families.copies, [7, 3]);
  ctx.globalAlpha = 0.8;
  stroke(ctx, families.broken, [3, 3]);
  ctx.globalAlpha = 1;
  ctx.fillStyle = palette.of["fig-message"];
  ctx.beginPath();
  for (const line of lines)
    if (model.arrows.end[line.arrow] === End.arrived) head(ctx, line, plan.unit);
  ctx.fill();
  paintLabels(ctx, painting, lines);
}

function lineOf(painting: PaintState, arrow: number): Line | undefined {
  const { model, plan, view, scale } = painting;
  const { from, to, fromLane, toLane, end } = model.arrows;
  const receiver = y(painting, toLane[arrow]!);
  const sender = y(painting, fromLane[arrow]!);
  if (Number.isNaN(sender) || Number.isNaN(receiver)) return undefined;
  const x0 = from[arrow]! >= 0 ? x(painting, from[arrow]!) : plan.left - 30;
  const x1 = to[arrow]! >= 0 ? x(painting, to[arrow]!) : xOf(plan, view, scale.end) + 30;
  const share = reach(end[arrow]!);
  return {
    arrow,
    x0,
    y0: sender,
    x1: end[arrow] === End.lostAtOnce ? x1 : x0 + (x1 - x0) * share,
    y1: sender + (receiver - sender) * share,
  };
}

function stroke(ctx: Context, lines: readonly Line[], dash: number[]): void {
  if (lines.length === 0) return;
  ctx.setLineDash(dash);
  ctx.beginPath();
  for (const { x0, y0, x1, y1 } of lines) trace(ctx, x0, y0, x1, y1);
  ctx.stroke();
  ctx.setLineDash([]);
}

/** A straight line between lanes; a bow above the lane for what a process sends to itself. */
export function trace(ctx: Context, x0: number, y0: number, x1: number, y1: number): void {
  ctx.moveTo(x0, y0);
  if (Math.abs(y1 - y0) < 1) ctx.bezierCurveTo(x0, y0 - 22, x1, y1 - 22, x1, y1);
  else ctx.lineTo(x1, y1);
}

/** The tip of an arrow, lying along it. */
function head(ctx: Context, { x0, y0, x1, y1 }: Line, unit: number): void {
  const level = Math.abs(y1 - y0) < 1;
  const angle = level ? Math.PI / 2.4 : Math.atan2(y1 - y0, x1 - x0);
  const along = 8 * unit;
  const across = 3.4 * unit;
  const cos = Math.cos(angle);
  const sin = Math.sin(angle);
  ctx.moveTo(x1, y1);
  ctx.lineTo(x1 - along * cos + across * sin, y1 - along * sin - across * cos);
  ctx.lineTo(x1 - along * cos - across * sin, y1 - along * sin + across * cos);
  ctx.closePath();
}

const column = 3;

/** Seen from afar: between two lanes, the darker the more messages pass there. */
function paintTraffic(ctx: Context, painting: PaintState, seen: readonly number[]): void {
  const { plan, palette, model } = painting;
  const { from, to, fromLane, toLane } = model.arrows;
  const columns = Math.ceil((plan.width - plan.left) / column);
  const rowCount = Math.max(...plan.rows) + 1;
  const counts = new Float32Array(columns * rowCount);
  const rowOf = (lane: number) => plan.rows[lane] ?? -1;
  for (const arrow of seen) {
    const a = rowOf(fromLane[arrow]!);
    const b = rowOf(toLane[arrow]!);
    const begin = from[arrow]! >= 0 ? from[arrow]! : to[arrow]!;
    const at = Math.floor((x(painting, begin) - plan.left) / column);
    if (a < 0 || b < 0 || at < 0 || at >= columns) continue;
    for (let row = Math.min(a, b); row < Math.max(a, b); row++) counts[row * columns + at]! += 1;
  }
  const most = counts.reduce((a, b) => Math.max(a, b), 1);
  ctx.fillStyle = palette.of["fig-message"];
  const lane = (row: number) => y(painting, plan.rows.indexOf(row));
  for (let row = 0; row < rowCount - 1; row++) {
    const top = lane(row);
    const bottom = lane(row + 1);
    for (let at = 0; at < columns; at++) {
      const count = counts[row * columns + at]!;
      if (count === 0) continue;
      ctx.globalAlpha = 0.12 + 0.5 * (count / most);
      ctx.fillRect(plan.left + at * column, top, column, bottom - top);
    }
  }
  ctx.globalAlpha = 1;
}
