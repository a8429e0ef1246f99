import { fitText } from "./fit-text";
import type { PaintState } from "./painting";

type Context = CanvasRenderingContext2D;

interface Segment {
  readonly x0: number;
  readonly y0: number;
  readonly x1: number;
  readonly y1: number;
}

/** A message as it is drawn: from its sender's lane to where it ends. */
export interface Line extends Segment {
  readonly arrow: number;
}

/** A row of a label, as the line through the middle of its letters. */
interface Row extends Segment {
  readonly text: string;
  readonly side: Side;
  readonly width: number;
  /** Where it begins, in pixels along the arrow from the arrow's middle. */
  readonly start: number;
}

/** Above an arrow, or below it. */
type Side = -1 | 1;

const maxLabels = 60;
/** A label that is shorter than this is left out. HTTP status codes have three characters. */
const minLetters = 3;
/** A label that nearly fits is set narrower, down to this share of its width. */
const minWidthShare = 0.85;
/** Pixels from an arrow to the middle of its label's letters. */
const labelOffset = 7;
const letterHeight = 10;
/** In radians. A label that runs along another arrow would be read as that arrow's. */
const minCrossingAngle = 0.35;

/** Paints each message's label along its arrow, where there is room. */
export function paintLabels(ctx: Context, painting: PaintState, lines: readonly Line[]): void {
  if (lines.length > maxLabels) return;
  const { palette, plan, model, horizon } = painting;
  ctx.font = `${10.5 * plan.unit}px ${palette.sans}`;
  ctx.textBaseline = "middle";
  ctx.lineWidth = 3;
  ctx.lineJoin = "round";
  ctx.strokeStyle = palette.of["surface-1"];
  ctx.fillStyle = palette.of["fig-message"];
  const placed: Row[] = [];
  for (const line of lines) {
    const send = model.arrows.from[line.arrow]!;
    const isInFuture = horizon !== undefined && painting.scale.at[send]! > horizon;
    if (send < 0 || isInFuture || model.arrows.copy[line.arrow] === 1 || line.x1 - line.x0 < 20)
      continue;
    paintLabel(ctx, painting, line, painting.wordOf(send), lines, placed);
  }
}

function paintLabel(
  ctx: Context,
  { plan }: PaintState,
  line: Line,
  label: string,
  lines: readonly Line[],
  placed: Row[],
): void {
  const { x0, y0, x1, y1 } = line;
  const angle = Math.atan2(y1 - y0, x1 - x0);
  const room = Math.hypot(x1 - x0, y1 - y0) - 12 * plan.unit;
  const middle = { x: (x0 + x1) / 2, y: (y0 + y1) / 2 };
  const offset = labelOffset * plan.unit;
  const cos = Math.cos(angle);
  const sin = Math.sin(angle);

  const placeRow = (text: string, side: Side, slide: number): Row => {
    const width = Math.min(ctx.measureText(text).width, room);
    const start = (slide * (room - width) - width) / 2;
    const x = middle.x + start * cos - side * offset * sin;
    const y = middle.y + start * sin + side * offset * cos;
    return { text, side, width, start, x0: x, y0: y, x1: x + width * cos, y1: y + width * sin };
  };

  const [first, second] = labelRows(ctx, label, room, true);
  if (first === undefined) return;

  const choices = [
    ...(second === undefined ? [] : [[placeRow(first, -1, 0), placeRow(second, 1, 0)]]),
    ...[0, -1, 1].flatMap((slide) => [[placeRow(first, -1, slide)], [placeRow(first, 1, slide)]]),
  ].filter((rows) =>
    rows.every(
      (each) =>
        each.x0 - offset >= plan.left &&
        each.x1 + offset <= plan.width &&
        placed.every((other) => measureDistance(each, other) >= letterHeight * plan.unit),
    ),
  );

  const isOn = (row: Row, other: Line) =>
    other !== line && measureDistance(row, other) < (letterHeight / 2) * plan.unit;
  const isParallel = (other: Line) =>
    Math.abs(Math.atan2(other.y1 - other.y0, other.x1 - other.x0) - angle) < minCrossingAngle;
  // A label may cross an arrow if it has to, but never covers another label.
  const rows =
    choices.find((choice) => !choice.some((row) => lines.some((other) => isOn(row, other)))) ??
    choices.find(
      ([row, second]) => !second && !lines.some((other) => isOn(row!, other) && isParallel(other)),
    );
  if (rows === undefined) return;
  placed.push(...rows);

  ctx.save();
  ctx.translate(middle.x, middle.y);
  ctx.rotate(angle);
  for (const { text, side, width, start } of rows) {
    ctx.strokeText(text, start, side * offset, width);
    ctx.fillText(text, start, side * offset, width);
  }
  ctx.restore();
}

/**
 * Returns the rows of a label: all of it if it fits, or else its first word, with the rest in a
 * second row if `hasTwoRows`. If the first word does not fit, the label is cut off.
 */
export function labelRows(
  ctx: Parameters<typeof fitText>[0],
  label: string,
  room: number,
  hasTwoRows: boolean,
): string[] {
  const fits = (text: string) => ctx.measureText(text).width * minWidthShare <= room;
  if (fits(label)) return label.length < minLetters ? [] : [label];
  const [first = "", ...others] = label.split(" ");
  const rest = others.join(" ");
  if (first.length >= minLetters && fits(first))
    return hasTwoRows && fits(rest) ? [first, rest] : [first];
  const cut = fitText(ctx, label, room);
  return cut.length < minLetters ? [] : [cut];
}

/** The shortest distance between two segments; 0 where they cross. */
export function measureDistance(a: Segment, b: Segment): number {
  if (straddles(a, b) && straddles(b, a)) return 0;
  return Math.min(
    distanceToSegment(a.x0, a.y0, b),
    distanceToSegment(a.x1, a.y1, b),
    distanceToSegment(b.x0, b.y0, a),
    distanceToSegment(b.x1, b.y1, a),
  );
}

/** Whether the ends of `a` lie on different sides of the line through `b`. */
function straddles(a: Segment, b: Segment): boolean {
  const side = (x: number, y: number) => (b.x1 - b.x0) * (y - b.y0) - (b.y1 - b.y0) * (x - b.x0);
  return side(a.x0, a.y0) * side(a.x1, a.y1) < 0;
}

function distanceToSegment(x: number, y: number, { x0, y0, x1, y1 }: Segment): number {
  const dx = x1 - x0;
  const dy = y1 - y0;
  const along = ((x - x0) * dx + (y - y0) * dy) / (dx * dx + dy * dy || 1);
  const share = Math.max(0, Math.min(along, 1));
  return Math.hypot(x0 + share * dx - x, y0 + share * dy - y);
}
