import { placeOfTime } from "../model/scale";
import { causesOf, effectsOf } from "../model/causes";
import { kinds } from "../model/kinds";
import { ms } from "../words/format";
import { xOf } from "./plan";
import { type Badge, paintClipped, paintTimes } from "./paint-lanes";
import { trace } from "./paint-messages";
import { type PaintState, point } from "./painting";

type Context = CanvasRenderingContext2D;

export interface Pointers {
  /** The chosen event, or -1. */
  readonly at: number;
  /** Virtual time of the cursor. */
  readonly time: number;
  readonly pinned: number | undefined;
  readonly hovered: number;
}

/** The most causes, and the most effects, of the chosen event that are drawn. */
const chainLength = 24;

/** What changes while scrubbing: the cursor, the chosen event with what led to it, the pinned moment, the broken rule. */
export function paintOverlay(
  ctx: Context,
  painting: PaintState,
  { at, time, pinned, hovered }: Pointers,
): void {
  const { plan, palette, height, model } = painting;
  ctx.clearRect(0, 0, plan.width, height);

  paintClipped(ctx, plan.left, 0, plan.width - plan.left, height, () => {
    if (painting.focus !== undefined)
      paintVerticalLine(ctx, painting, painting.scale.at[painting.focus]!, palette.of.fail, [4, 3]);
    const pin =
      pinned === undefined
        ? undefined
        : paintVerticalLine(
            ctx,
            painting,
            painting.scale.at[pinned] ?? painting.scale.start,
            palette.of.warn,
            [2, 2],
            ms(model.time[pinned] ?? model.start, painting.locale),
            palette.of["surface-1"],
          );

    const place =
      painting.horizon ??
      (at >= 0 && model.time[at] === time
        ? painting.scale.at[at]!
        : placeOfTime(model, painting.scale, time));
    const cursor = paintVerticalLine(
      ctx,
      painting,
      place,
      palette.of.accent,
      [],
      ms(painting.horizon === undefined ? time : Math.floor(time), painting.locale),
      palette.of["ink-inverse"],
    );

    paintTimes(
      ctx,
      painting,
      [pin, cursor].filter((badge) => badge !== undefined),
    );
  });

  paintClipped(ctx, plan.left, plan.axis, plan.width - plan.left, height - plan.axis, () => {
    if (at >= 0) paintChain(ctx, painting, at);
  });

  paintClipped(
    ctx,
    plan.left - 10,
    plan.axis,
    plan.width - plan.left + 10,
    height - plan.axis,
    () => {
      if (hovered >= 0 && hovered !== at)
        paintRing(ctx, painting, hovered, palette.of["ink-2"], 1.25);
      if (painting.focus !== undefined)
        paintRing(ctx, painting, painting.focus, palette.of.fail, 2, 11);
      if (at >= 0) paintRing(ctx, painting, at, palette.of.accent, 2);
    },
  );
}

/** A line through all lanes at one place, and its time on the axis. */
function paintVerticalLine(
  ctx: Context,
  painting: PaintState,
  place: number,
  colour: string,
  dash: number[],
  label?: string,
  textColour?: string,
): Badge | undefined {
  const { plan, view, palette, height } = painting;
  const at = xOf(plan, view, place);
  if (at < plan.left - 1 || at > plan.width + 1) return undefined;
  ctx.strokeStyle = colour;
  ctx.lineWidth = 1.5;
  ctx.setLineDash(dash);
  ctx.beginPath();
  ctx.moveTo(at, plan.axis - 2);
  ctx.lineTo(at, height);
  ctx.stroke();
  ctx.setLineDash([]);
  if (label === undefined || textColour === undefined) return undefined;
  ctx.font = `600 ${11 * plan.unit}px ${palette.sans}`;
  const badgeWidth = ctx.measureText(label).width + 10;
  const left = Math.max(plan.left, Math.min(at - badgeWidth / 2, plan.width - badgeWidth));
  ctx.fillStyle = colour;
  ctx.beginPath();
  ctx.roundRect(left, 2, badgeWidth, plan.axis - 4, 3);
  ctx.fill();
  ctx.fillStyle = textColour;
  ctx.textBaseline = "middle";
  ctx.fillText(label, left + 5, plan.axis / 2);
  return [left, left + badgeWidth];
}

function paintRing(
  ctx: Context,
  painting: PaintState,
  index: number,
  colour: string,
  width: number,
  radius = 8,
): void {
  const at = point(painting, index);
  if (Number.isNaN(at.y)) return;
  ctx.strokeStyle = colour;
  ctx.lineWidth = width;
  ctx.beginPath();
  ctx.arc(at.x, at.y, radius * painting.plan.unit, 0, 2 * Math.PI);
  ctx.stroke();
}

/** Highlights the chain of causes that led to an event, and its direct effects. */
function paintChain(ctx: Context, painting: PaintState, index: number): void {
  ctx.strokeStyle = painting.palette.of.accent;
  ctx.lineWidth = 2.25;
  ctx.beginPath();
  let after = index;
  for (const before of causesOf(painting.model, index, chainLength)) {
    traceLink(ctx, painting, before, after);
    after = before;
  }
  ctx.stroke();
  ctx.globalAlpha = 0.55;
  ctx.beginPath();
  for (const effect of effectsOf(painting.model, index, chainLength))
    traceLink(ctx, painting, index, effect);
  ctx.stroke();
  ctx.globalAlpha = 1;
}

function traceLink(ctx: Context, painting: PaintState, before: number, after: number): void {
  // A fault's bar already joins its start and its end, and a line would strike through its label.
  if (kinds[painting.model.kind[after]!] === "heal") return;
  const a = point(painting, before);
  const b = point(painting, after);
  if (Number.isNaN(a.y) || Number.isNaN(b.y)) return;
  if (painting.model.lane[before] === painting.model.lane[after]) {
    ctx.moveTo(a.x, a.y);
    ctx.lineTo(b.x, b.y);
  } else trace(ctx, a.x, a.y, b.x, b.y);
}
