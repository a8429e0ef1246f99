"use client";
import { useMediaQuery } from "./use-media-query";

/**
 * - `columns`: instructions, code and results side by side, if the code still has a hundred columns.
 * - `side`: instructions and results are tabs of one column beside the code.
 * - `tabs`: one pane at a time.
 */
export type Layout = "columns" | "side" | "tabs";

/** The arrangement for the window's width (zoom counts: 200 % halves it). Undefined until hydration is over. */
export function useLayout(): Layout | undefined {
  const isNarrow = useMediaQuery("(max-width: 819px)");
  const isMedium = useMediaQuery("(max-width: 1719px)");
  if (isNarrow === undefined) return undefined;
  return isNarrow ? "tabs" : isMedium ? "side" : "columns";
}
