"use client";
import { useMediaQuery } from "./use-media-query";

/**
 * - `wide`: the task, the code and the results each have a column.
 * - `side`: the task and the results are tabs of one column, beside the code.
 * - `tabs`: one pane at a time.
 */
export type Layout = "wide" | "side" | "tabs";

/** The arrangement for the window's size (zoom counts: 200 % halves it). Undefined until hydration is over. */
export function useLayout(): Layout | undefined {
  // An on-screen keyboard makes a window low too, and must not rearrange it.
  const isSmall = useMediaQuery(
    "(max-width: 819px), (max-height: 499px) and (pointer: fine), (max-width: 959px) and (max-height: 499px)",
  );
  const isMedium = useMediaQuery("(max-width: 1599px)");
  if (isSmall === undefined) return undefined;
  if (isSmall) return "tabs";
  return isMedium ? "side" : "wide";
}
