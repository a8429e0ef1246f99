"use client";
import { type PointerEvent, type RefObject, useEffect, useRef } from "react";
import { lastAtMost } from "../model/search";
import { panBy, zoomAt } from "../model/view";
import type { RunView } from "../use-run-view";
import { placeAt } from "./plan";
import { eventAt, type PaintState } from "./painting";

/** A press that moves more than this many pixels becomes a drag. */
const pressTolerance = 4;

interface Drag {
  readonly kind: "scrub" | "press" | "pan";
  readonly x: number;
  readonly y: number;
}

/**
 * What a mouse, pen or finger does to the lanes: a press chooses an event, a drag moves the picture, a drag along the axis scrubs, two
 * fingers or Ctrl and the wheel zoom, a wheel turned sideways (or with Shift) moves it. The wheel alone scrolls the page, as everywhere.
 */
export function usePointer(
  box: RefObject<HTMLElement | null>,
  painting: PaintState | undefined,
  run: RunView,
  hover: (index: number) => void,
) {
  const drag = useRef<Drag>(undefined);
  const xByPointer = useRef(new Map<number, number>());
  const latest = useRef({ painting, run });
  useEffect(() => {
    latest.current = { painting, run };
  });

  useEffect(() => {
    const element = box.current;
    // Not through React, which listens passively: the browser would zoom the page as well.
    const onWheel = (event: WheelEvent) => {
      const {
        painting: currentPainting,
        run: { setView },
      } = latest.current;
      if (currentPainting === undefined || element === null) return;
      const width = currentPainting.plan.width - currentPainting.plan.left;
      const sideways = event.shiftKey && event.deltaX === 0 ? event.deltaY : event.deltaX;
      if (event.ctrlKey || event.metaKey) {
        setView(
          zoomAt(
            currentPainting.view,
            currentPainting.scale,
            width,
            Math.exp(-event.deltaY * 0.004),
            event.clientX - element.getBoundingClientRect().left - currentPainting.plan.left,
          ),
        );
      } else if (Math.abs(sideways) > Math.abs(event.shiftKey ? 0 : event.deltaY))
        setView(panBy(currentPainting.view, currentPainting.scale, width, sideways));
      else return;
      event.preventDefault();
    };

    element?.addEventListener("wheel", onWheel, { passive: false });
    return () => element?.removeEventListener("wheel", onWheel);
  }, [box]);

  if (painting === undefined) return {};

  const toCanvasPoint = (event: PointerEvent) => {
    const frame = event.currentTarget.getBoundingClientRect();
    return { x: event.clientX - frame.left, y: event.clientY - frame.top };
  };

  const scrub = (x: number) => {
    const upTo = Math.min(painting.horizon ?? Infinity, placeAt(painting.plan, painting.view, x));
    const index =
      run.selection.list[lastAtMost(run.selection.list, lastAtMost(painting.scale.at, upTo))] ??
      run.selection.list[0];
    if (index !== undefined) run.moveTo(index);
  };

  return {
    onPointerDown(event: PointerEvent) {
      if (event.button !== 0) return;
      const at = toCanvasPoint(event);
      xByPointer.current.set(event.pointerId, at.x);
      const onAxis = at.y < painting.plan.axis;
      drag.current = { kind: onAxis ? "scrub" : "press", ...at };
      event.currentTarget.setPointerCapture(event.pointerId);
      if (onAxis) scrub(at.x);
    },
    onPointerMove(event: PointerEvent) {
      const at = toCanvasPoint(event);
      const currentDrag = drag.current;
      if (currentDrag === undefined) return hover(eventAt(painting, at.x, at.y, 10));

      const previousX = xByPointer.current.get(event.pointerId) ?? at.x;
      const width = painting.plan.width - painting.plan.left;
      if (xByPointer.current.size === 2) {
        const otherFingerX =
          [...xByPointer.current].find(([id]) => id !== event.pointerId)?.[1] ?? at.x;
        const factor =
          Math.max(8, Math.abs(at.x - otherFingerX)) /
          Math.max(8, Math.abs(previousX - otherFingerX));
        run.setView(
          zoomAt(
            painting.view,
            painting.scale,
            width,
            factor,
            (at.x + otherFingerX) / 2 - painting.plan.left,
          ),
        );
        drag.current = { ...currentDrag, kind: "pan" };
      } else if (currentDrag.kind === "scrub") scrub(at.x);
      else if (
        currentDrag.kind === "pan" ||
        Math.hypot(at.x - currentDrag.x, at.y - currentDrag.y) > pressTolerance
      ) {
        drag.current = { ...currentDrag, kind: "pan" };
        hover(-1);
        run.setView(panBy(painting.view, painting.scale, width, previousX - at.x));
      }

      xByPointer.current.set(event.pointerId, at.x);
    },
    onPointerUp(event: PointerEvent) {
      const at = toCanvasPoint(event);
      if (drag.current?.kind === "press") {
        const index = eventAt(painting, at.x, at.y, 24);
        if (index >= 0) run.moveTo(index);
        else scrub(at.x);
      }
      xByPointer.current.delete(event.pointerId);
      if (xByPointer.current.size === 0) drag.current = undefined;
    },
    onPointerCancel(event: PointerEvent) {
      xByPointer.current.delete(event.pointerId);
      drag.current = undefined;
    },
    onPointerLeave: () => hover(-1),
  };
}
