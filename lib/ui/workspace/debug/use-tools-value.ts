"use client";
import { useEffect, useMemo } from "react";
import type { Report, SourceFiles } from "@/lib/contract/report";
import { useWorkspace } from "../context";
import type { DebugTools } from "./context";
import type { PartialRunControl } from "./use-partial-run";

/**
 * Makes the debugging tools for the results on screen, and keeps the dock on the same run.
 * @param full the run that the results show while there is no partial one
 */
export function useToolsValue(
  partial: PartialRunControl,
  full: { readonly files: SourceFiles; readonly report: Report } | undefined,
): DebugTools {
  const { files, report } = partial.current ?? full ?? {};
  const shown = useMemo(
    () => files && report && { files, seed: report.seed, tests: report.tests, stop: report.stop },
    [files, report],
  );
  const { follow } = useWorkspace().dock;
  useEffect(() => {
    if (shown) follow(shown);
  }, [shown, follow]);
  return { shown, isPartial: partial.current !== undefined, runOnly: partial.start };
}
