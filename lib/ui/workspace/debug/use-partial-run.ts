"use client";
import { useCallback, useEffect, useRef, useState } from "react";
import type { Report, SourceFiles } from "@/lib/contract/report";
import type { WorkspaceValue } from "../context";
import type { Run } from "../use-run";
import type { Selection } from "./context";

export interface PartialRun {
  readonly selection: Selection;
  readonly debug: boolean;
  readonly files: SourceFiles;
  /** Undefined while the run is in progress. */
  readonly report?: Report;
}

export interface PartialRunControl {
  readonly current: PartialRun | undefined;
  start(selection: Selection, options?: { readonly debug: boolean }): void;
  stop(): void;
  close(): void;
}

/**
 * Runs some of the tests. The report stays in this hook: it is never stored, and never replaces
 * the last full run, so it cannot finish a stage or take one back.
 */
export function usePartialRun({
  services,
  files,
  editorFiles,
  run,
  submission,
  showPane,
}: Pick<WorkspaceValue, "services" | "files" | "editorFiles" | "submission" | "showPane"> & {
  readonly run: Run;
}): PartialRunControl {
  const [current, setCurrent] = useState<PartialRun>();
  const latest = useRef<AbortController>(undefined);
  const stop = useCallback(() => latest.current?.abort(), []);

  function start(selection: Selection, { debug } = { debug: false }): void {
    // Otherwise the runner would cancel a full run, whose empty report would then be stored.
    run.stop();
    stop();
    const { signal } = (latest.current = new AbortController());
    const started = {
      selection,
      debug,
      files: (selection.kind === "scratch" ? editorFiles : files).get(),
    };
    const { seed } = selection;
    setCurrent(started);
    showPane("results");
    void (selection.tools ?? services.runner)
      .run(started.files, {
        only: selection.tests,
        debug,
        signal,
        ...(seed !== undefined && { seed }),
      })
      .then((report) =>
        setCurrent((shownRun) => (shownRun === started ? { ...started, report } : shownRun)),
      );
  }

  // A full run or a submission closes the partial run.
  const [seenRunState, setSeen] = useState(run.state);
  const isNewRun = run.state !== seenRunState && run.state.phase !== "cancelled";
  if (run.state !== seenRunState) setSeen(run.state);
  if (current && (isNewRun || submission.state.phase === "sending")) setCurrent(undefined);

  const isOpen = current !== undefined;
  useEffect(() => (isOpen ? stop : undefined), [isOpen, stop]);
  return { current, start, stop, close: () => setCurrent(undefined) };
}
