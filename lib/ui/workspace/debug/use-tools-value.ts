"use client";
import { useEffect, useMemo } from "react";
import type { Report, SourceFiles, Stop } from "@/lib/contract/report";
import { useWorkspace } from "../context";
import type { DebugTools } from "./context";
import type { PartialRunControl } from "./use-partial-run";

/**
 * Makes the debugging tools for the results on screen, and keeps the dock on the same run.
 * @param full the run that the results show while there is no partial one
 * @param shownStop the stop that they show of that run
 */
export function useToolsValue(
  partial: PartialRunControl,
  full: { readonly files: SourceFiles; readonly report: Report } | undefined,
  shownStop: Stop | undefined,
): DebugTools {
  const { files, report } = partial.current ?? full ?? {};
  const stop = partial.current ? report?.stop : shownStop;
  const selection = partial.current?.selection;
  const tools = selection?.tools;
  const shown = useMemo(
    () => files && report && { files, seed: report.seed, tests: report.tests, stop, tools },
    [files, report, stop, tools],
  );
  const { follow } = useWorkspace().dock;
  useEffect(() => {
    if (shown) follow(shown);
  }, [shown, follow]);
  return {
    shown,
    partial: selection,
    runOnly: (some, options) => partial.start({ ...selection, ...some }, options),
  };
}
