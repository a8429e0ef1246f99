"use client";
import { useCallback, useEffect, useMemo, useRef, useState } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { traceMessages } from "@/lib/i18n/messages/trace";
import { punctuation } from "@/lib/i18n/punctuation";
import type { TraceLens } from "../lens";
import { spansOf } from "../model/spans";
import type { TraceModel } from "../model/trace-model";
import { field } from "../model/fields";
import type { RunView } from "../use-run-view";
import { messageWord, describeEvent } from "../words/describe-event";
import { ms } from "../words/format";
import { nameProcess } from "../words/name-fields";
import {
  type LaneName,
  nameFont,
  paintAxis,
  paintGround,
  paintNames,
  paintClipped,
} from "./paint-lanes";
import { paintMarks } from "./paint-marks";
import { paintMessages } from "./paint-messages";
import { paintOverlay } from "./paint-overlay";
import type { Palette } from "./palette";
import { planOf, xOf } from "./plan";
import { point, type PaintState } from "./painting";
import styles from "./lanes.module.css";
import { useCanvas, useMeasure, usePalette } from "./use-canvas";
import { usePointer } from "./use-pointer";

export interface LanesProps {
  readonly model: TraceModel;
  readonly run: RunView;
  readonly locale: Locale;
  readonly lens: TraceLens | undefined;
  readonly focus: number | undefined;
  readonly compact: boolean;
  /** The virtual time that a running simulation has reached. Nothing later is drawn. */
  readonly horizon?: number;
  /** Lets the parent handle a key. Returns whether it did. */
  readonly onKey: (event: React.KeyboardEvent) => boolean;
  readonly describedBy?: string;
}

/**
 * The picture itself: lanes, messages, faults, marks, and a cursor. A slider for the keyboard: its
 * value is the chosen event.
 *
 * It draws on canvases, because a failed run can have ten thousand events. SVG becomes slow at
 * about 2,000 elements, and WebGL would help only above a million.
 */
export function Lanes({
  model,
  run,
  locale,
  lens,
  focus,
  compact,
  horizon,
  onKey,
  describedBy,
}: LanesProps) {
  const words = traceMessages[locale];
  const box = useRef<HTMLDivElement>(null);
  const baseCanvas = useRef<HTMLCanvasElement>(null);
  const overlayCanvas = useRef<HTMLCanvasElement>(null);
  const measure = useMeasure(box);
  const palette = usePalette(box);
  const [scroll, setScroll] = useState(0);
  const [hovered, setHovered] = useState(-1);
  const { view, time, selection, scale, setWidth, pinned, filter } = run;
  const at = run.isChosen ? run.at : -1;

  const names = useMemo(
    () =>
      model.lanes.map((process): LaneName => {
        const text = nameProcess(process, locale, lens);
        return { text, isWord: text !== process };
      }),
    [model, locale, lens],
  );
  const longestName = useMemo(
    () => (palette === undefined ? 0 : measureLongestName(names, palette, measure?.unit ?? 1)),
    [names, palette, measure?.unit],
  );

  const plan = useMemo(
    () =>
      measure === undefined
        ? undefined
        : planOf(model, {
            width: measure.width,
            compact,
            unit: measure.unit,
            hidden: filter.hiddenProcesses,
            longestName,
          }),
    [model, measure, compact, filter.hiddenProcesses, longestName],
  );
  const plotWidth = plan === undefined ? 0 : plan.width - plan.left;
  useEffect(() => setWidth(plotWidth), [setWidth, plotWidth]);

  const spans = useMemo(() => spansOf(model.trace, lens, locale), [model, lens, locale]);

  const wordOf = useCallback(
    (send: number) => messageWord(field(model.trace.events[send]!.detail, "message"), locale, lens),
    [model, locale, lens],
  );

  const height = Math.min(plan?.height ?? 0, measure?.height || Infinity);
  const painting = useMemo((): PaintState | undefined => {
    if (plan === undefined || palette === undefined || view === undefined) return undefined;
    return {
      model,
      scale,
      view,
      plan,
      palette,
      locale,
      scroll,
      height,
      shown: selection.shown,
      spans,
      focus,
      horizon,
      wordOf,
    };
  }, [
    model,
    scale,
    view,
    plan,
    palette,
    locale,
    scroll,
    height,
    selection,
    spans,
    focus,
    horizon,
    wordOf,
  ]);

  const paintBase = useMemo(
    () =>
      painting === undefined
        ? undefined
        : (ctx: CanvasRenderingContext2D) => {
            paintGround(ctx, painting);
            paintAxis(ctx, painting);
            const { left, head, width, axis } = painting.plan;
            const right =
              painting.horizon === undefined
                ? width
                : Math.min(width, xOf(painting.plan, painting.view, painting.horizon) + 0.5);
            paintClipped(ctx, left, head, right - left, height - head, () =>
              paintMessages(ctx, painting),
            );
            paintClipped(ctx, left - 8, axis, right - left + 8, height - axis, () =>
              paintMarks(ctx, painting),
            );
          },
    [painting, height],
  );

  const paintPointers = useMemo(
    () =>
      painting === undefined
        ? undefined
        : (ctx: CanvasRenderingContext2D) => {
            paintOverlay(ctx, painting, { at, time, pinned, hovered });
            paintNames(ctx, painting, names);
          },
    [painting, at, time, pinned, hovered, names],
  );

  useCanvas(baseCanvas, plan?.width ?? 0, height, paintBase);
  useCanvas(overlayCanvas, plan?.width ?? 0, height, paintPointers);
  const pointer = usePointer(box, painting, run, setHovered);

  return (
    <div
      ref={box}
      role="slider"
      tabIndex={0}
      className={styles.lanes}
      data-compact={compact}
      onScroll={(event) => setScroll(event.currentTarget.scrollTop)}
      aria-label={words.lanesLabel}
      aria-describedby={describedBy}
      aria-valuemin={0}
      aria-valuemax={Math.max(0, model.size - 1)}
      aria-valuenow={Math.max(0, run.at)}
      aria-valuetext={
        at < 0 || model.size === 0
          ? words[run.isChosen ? "none" : "noneChosen"]
          : `${ms(model.time[at]!, locale)}${punctuation[locale].colon}${describeEvent(model, at, locale, lens, horizon)}`
      }
      onKeyDown={(event) => {
        if (onKey(event)) event.preventDefault();
      }}
      {...pointer}
    >
      <div className={styles.content} style={{ blockSize: plan?.height }}>
        <div className={styles.stage} style={{ blockSize: height }}>
          <canvas
            ref={baseCanvas}
            className={styles.canvas}
            style={{ inlineSize: plan?.width, blockSize: height }}
          />
          <canvas
            ref={overlayCanvas}
            className={styles.canvas}
            style={{ inlineSize: plan?.width, blockSize: height }}
          />
          {painting !== undefined && hovered >= 0 && (
            <Hint
              painting={painting}
              index={hovered}
              text={`${ms(model.time[hovered]!, locale)} · ${describeEvent(model, hovered, locale, lens, horizon)}`}
            />
          )}
        </div>
      </div>
    </div>
  );
}

/** A tooltip that describes the event under the pointer. */
function Hint({
  painting,
  index,
  text,
}: {
  readonly painting: PaintState;
  readonly index: number;
  readonly text: string;
}) {
  const at = point(painting, index);
  const below = at.y < painting.height / 2;
  const style = {
    insetInlineStart: Math.min(Math.max(8, at.x - 120), Math.max(8, painting.plan.width - 268)),
    ...(below ? { insetBlockStart: at.y + 14 } : { insetBlockEnd: painting.height - at.y + 14 }),
  };
  return (
    <div className={styles.hint} style={style} aria-hidden>
      {text}
    </div>
  );
}

function measureLongestName(names: readonly LaneName[], palette: Palette, unit: number): number {
  const ctx = document.createElement("canvas").getContext("2d");
  if (ctx === null) return 100;
  return Math.max(
    0,
    ...names.slice(0, 200).map((name) => {
      ctx.font = nameFont(name, palette, unit);
      return ctx.measureText(name.text).width;
    }),
  );
}
