"use client";
import { type ComponentType, useCallback } from "react";
import { type Loaded, useLoaded } from "@/lib/ui/loading/use-loaded";
import type { FailureSummaryProps } from "./failure-summary";
import type { TraceLens } from "./lens";
import type { RunSummaryProps } from "./run-summary";
import type { TraceViewerProps } from "./trace-viewer";

interface ViewerParts {
  readonly Summary: ComponentType<RunSummaryProps>;
  readonly Failure: ComponentType<FailureSummaryProps>;
  readonly Viewer: ComponentType<TraceViewerProps>;
  readonly lens: TraceLens | undefined;
}

/** Loads the viewer and the lab's lens, which are no part of a page until a failure is looked at. */
export function useViewerParts(
  loadLens: (() => Promise<TraceLens | undefined>) | undefined,
  isWanted: boolean,
): Loaded<ViewerParts> {
  const load = useCallback(async () => {
    const [{ RunSummary }, { FailureSummary }, { TraceViewer }, lens] = await Promise.all([
      import("./run-summary"),
      import("./failure-summary"),
      import("./trace-viewer"),
      loadLens?.(),
    ]);
    return { Summary: RunSummary, Failure: FailureSummary, Viewer: TraceViewer, lens };
  }, [loadLens]);
  return useLoaded(load, isWanted);
}
