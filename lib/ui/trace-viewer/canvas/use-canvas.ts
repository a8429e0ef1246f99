"use client";
import { type RefObject, useEffect, useLayoutEffect, useRef, useState } from "react";
import { type Palette, readPalette } from "./palette";

/** Size of a box in CSS pixels, and how large the reader's text is (1: 16 px). */
export interface Measure {
  readonly width: number;
  readonly height: number;
  readonly unit: number;
}

export function useMeasure(box: RefObject<HTMLElement | null>): Measure | undefined {
  const [measure, setMeasure] = useState<Measure>();
  useLayoutEffect(() => {
    const element = box.current;
    if (element === null) return;
    const updateMeasure = () =>
      setMeasure({
        width: element.clientWidth,
        height: element.clientHeight,
        unit: Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16,
      });
    const observer = new ResizeObserver(updateMeasure);
    observer.observe(element);
    updateMeasure();
    return () => observer.disconnect();
  }, [box]);
  return measure;
}

/** The tokens' values, read anew when the theme changes and once fonts are there. */
export function usePalette(box: RefObject<HTMLElement | null>): Palette | undefined {
  const [palette, setPalette] = useState<Palette>();
  useLayoutEffect(() => {
    let isUnmounted = false;
    const read = () => {
      if (!isUnmounted && box.current !== null) setPalette(readPalette(box.current));
    };
    const observer = new MutationObserver(read);
    observer.observe(document.documentElement, {
      attributes: true,
      attributeFilter: ["data-theme"],
    });
    read();
    void document.fonts.ready.then(read);
    return () => {
      isUnmounted = true;
      observer.disconnect();
    };
  }, [box]);
  return palette;
}

/** Paints a canvas at most once a frame, whenever `paint` changes. Its backing store follows the screen's pixels. */
export function useCanvas(
  canvas: RefObject<HTMLCanvasElement | null>,
  width: number,
  height: number,
  paint: ((ctx: CanvasRenderingContext2D) => void) | undefined,
): void {
  const pendingFrame = useRef(0);
  const newest = useRef({ width, height, paint });
  // A boundary sees only exceptions that are thrown while React renders.
  const [thrown, setThrown] = useState<{ readonly error: unknown }>();
  if (thrown) throw thrown.error;
  useEffect(() => {
    newest.current = { width, height, paint };
    if (pendingFrame.current !== 0 || paint === undefined) return;
    pendingFrame.current = requestAnimationFrame(() => {
      pendingFrame.current = 0;
      const element = canvas.current;
      const ctx = element?.getContext("2d");
      if (!element || !ctx) return;
      // The size may have changed again since this frame was requested.
      const { width, height, paint } = newest.current;
      const ratio = window.devicePixelRatio;
      const pixelWidth = Math.round(width * ratio);
      const pixelHeight = Math.round(height * ratio);
      if (element.width !== pixelWidth || element.height !== pixelHeight)
        [element.width, element.height] = [pixelWidth, pixelHeight];
      ctx.setTransform(ratio, 0, 0, ratio, 0, 0);
      try {
        paint?.(ctx);
      } catch (error) {
        setThrown({ error });
      }
    });
  }, [canvas, width, height, paint]);
  useEffect(
    () => () => {
      cancelAnimationFrame(pendingFrame.current);
      pendingFrame.current = 0;
    },
    [],
  );
}
