import { fitText } from "./fit-text";
import type { Scene } from "./scene";

type Context = CanvasRenderingContext2D;

/** A message as it is drawn: from its sender's lane to where it ends. */
export interface Line {
  readonly arrow: number;
  readonly x0: number;
  readonly y0: number;
  readonly x1: number;
  readonly y1: number;
}

interface Place {
  readonly x: number;
  readonly y: number;
  readonly width: number;
}

/** Above an arrow, or below it. */
type Side = -1 | 1;

const mostLabels = 60;
/** Less of a message's words says nothing. Status codes have three. */
const fewestLetters = 3;
/** A label that nearly fits is set narrower, down to this share of its width. */
const narrowest = 0.85;
/** Pixels from an arrow to the middle of its label's letters. */
const aside = 7;

/** What the messages say, along their arrows, where there is room. */
export function paintLabels(ctx: Context, scene: Scene, lines: readonly Line[]): void {
  if (lines.length > mostLabels) return;
  const { palette, plan, model, horizon } = scene;
  ctx.font = `${10.5 * plan.unit}px ${palette.sans}`;
  ctx.textBaseline = "middle";
  ctx.lineWidth = 3;
  ctx.lineJoin = "round";
  ctx.strokeStyle = palette.of["surface-1"];
  ctx.fillStyle = palette.of["fig-message"];
  const placed: Place[] = [];
  for (const line of lines) {
    const send = model.arrows.from[line.arrow]!;
    const isToCome = horizon !== undefined && scene.scale.at[send]! > horizon;
    if (send < 0 || isToCome || model.arrows.copy[line.arrow] === 1 || line.x1 - line.x0 < 20)
      continue;
    paintLabel(ctx, scene, line, scene.wordOf(send), lines, placed);
  }
}

function paintLabel(
  ctx: Context,
  { plan }: Scene,
  line: Line,
  label: string,
  lines: readonly Line[],
  placed: Place[],
): void {
  const { x0, y0, x1, y1 } = line;
  const angle = Math.atan2(y1 - y0, x1 - x0);
  const room = Math.hypot(x1 - x0, y1 - y0) - 12 * plan.unit;
  const middle = { x: (x0 + x1) / 2, y: (y0 + y1) / 2 };
  const offset = aside * plan.unit;
  const spot = (side: Side) => ({
    x: middle.x - side * offset * Math.sin(angle),
    y: middle.y + side * offset * Math.cos(angle),
  });
  const free = ([-1, 1] as const).filter((side) =>
    lines.every((other) => other === line || distance(spot(side), other) > offset),
  );
  const rows = labelRows(ctx, label, room, free.length === 2).map((text, index) => ({
    text,
    side: free[index] ?? -1,
    width: Math.min(ctx.measureText(text).width, room),
  }));
  const [first] = rows;
  if (first === undefined) return;
  const width = Math.max(...rows.map((row) => row.width));
  const place = { ...spot(first.side), width };
  const half = (width / 2) * Math.cos(angle) + offset;
  const isCut = middle.x - half < plan.left || middle.x + half > plan.width;
  const isTaken = placed.some(
    (other) =>
      Math.hypot(other.x - place.x, other.y - place.y) < Math.max(16, (width + other.width) * 0.35),
  );
  if (isCut || isTaken) return;
  placed.push(place);
  ctx.save();
  ctx.translate(middle.x, middle.y);
  ctx.rotate(angle);
  for (const { text, side, width } of rows) {
    ctx.strokeText(text, -width / 2, side * offset, width);
    ctx.fillText(text, -width / 2, side * offset, width);
  }
  ctx.restore();
}

/** A label in whole words, if that can be: all of it, or its first word, with the rest in a second row where `hasTwoRows`. */
export function labelRows(
  ctx: Parameters<typeof fitText>[0],
  label: string,
  room: number,
  hasTwoRows: boolean,
): string[] {
  const fits = (text: string) => ctx.measureText(text).width * narrowest <= room;
  if (fits(label)) return label.length < fewestLetters ? [] : [label];
  const [first = "", ...others] = label.split(" ");
  const rest = others.join(" ");
  if (first.length >= fewestLetters && fits(first))
    return hasTwoRows && fits(rest) ? [first, rest] : [first];
  const cut = fitText(ctx, label, room);
  return cut.length < fewestLetters ? [] : [cut];
}

function distance({ x, y }: { x: number; y: number }, { x0, y0, x1, y1 }: Line): number {
  const [dx, dy] = [x1 - x0, y1 - y0];
  const along = ((x - x0) * dx + (y - y0) * dy) / (dx * dx + dy * dy || 1);
  const share = Math.max(0, Math.min(along, 1));
  return Math.hypot(x0 + share * dx - x, y0 + share * dy - y);
}
