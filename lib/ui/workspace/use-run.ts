"use client";
import { useCallback, useEffect, useReducer, useRef, useState } from "react";
import type { FileStore } from "./file-store";
import { viewReport } from "./results/view";
import { type RunState, runReducer } from "./run-state";
import { createStored, useStored } from "./stored";
import type { WorkspaceLab, WorkspaceServices } from "./types";

export interface Run {
  readonly state: RunState;
  /** Ids of the stages that were finished, in this run or before it; undefined until the records have been read. */
  readonly done: readonly string[] | undefined;
  /** The student has not moved on to a stage since the last run. A reload does not change that. */
  readonly isFresh: boolean;
  moveOn(): void;
  /** Runs the files as they are now; a run that is under way is superseded. */
  start(seed?: number): void;
  stop(): void;
}

/** @param offersNext whether the page offers the next stage after a run, and waits for `moveOn` */
export function useRun(
  lab: WorkspaceLab,
  { runner, runs, onReport }: Pick<WorkspaceServices, "runner" | "runs" | "onReport">,
  files: FileStore,
  offersNext = true,
): Run {
  const [state, dispatch] = useReducer(runReducer, { phase: "idle" });
  const current = useRef<{ id: number; abort: AbortController } | null>(null);
  const [done, setDone] = useState<readonly string[]>();
  const [fresh] = useState(() => createStored(`reconcile.fresh.${lab.id}`, false, Boolean));
  const [isFresh, setFresh] = useStored(fresh);
  /** The same for a run that ends before the records have been read. */
  const doneSoon = useRef<Promise<readonly string[]>>(undefined);

  useEffect(() => {
    let gone = false;
    doneSoon.current = runs.load().then((kept) => {
      if (gone) return kept.done;
      if (kept.last) dispatch({ type: "restored", run: kept.last });
      setDone(kept.done);
      return kept.done;
    });
    return () => {
      gone = true;
    };
  }, [runs]);

  const start = useCallback(
    (seed?: number) => {
      current.current?.abort.abort();
      const mine = { id: (current.current?.id ?? 0) + 1, abort: new AbortController() };
      current.current = mine;
      dispatch({ type: "start", id: mine.id });
      const text = files.get();
      void runner
        .run(text, { signal: mine.abort.signal, ...(seed !== undefined && { seed }) })
        .then(async (report) => {
          const before = (await doneSoon.current) ?? [];
          const run = { report, files: text, before };
          dispatch({ type: "finished", id: mine.id, run });
          if (mine.abort.signal.aborted) return;
          const now = viewReport(lab, run).groups.flatMap(({ id, state }) =>
            state === "done" ? [id] : [],
          );
          const all = [...new Set([...before, ...now])];
          doneSoon.current = Promise.resolve(all);
          setDone(all);
          setFresh(offersNext);
          runs.keep(run, now);
          onReport?.(report, text);
        });
    },
    [lab, runner, runs, files, onReport, offersNext, setFresh],
  );

  const stop = useCallback(() => {
    const running = current.current;
    if (!running) return;
    running.abort.abort();
    dispatch({ type: "stopped", id: running.id });
  }, []);

  const moveOn = useCallback(() => setFresh(false), [setFresh]);

  useEffect(() => () => current.current?.abort.abort(), []);
  return { state, done, isFresh, moveOn, start, stop };
}
