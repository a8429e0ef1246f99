"use client";
import { useCallback, useEffect, useReducer, useRef, useState } from "react";
import type { EarlyResult } from "@/lib/contract/debugging";
import { type Evidence, summarizeEvidence } from "@/lib/contract/evidence";
import { readEvidence } from "@/lib/contract/report-evidence";
import { hasAttempted, withOpenProblem } from "@/lib/contract/open-problem";
import { sameFiles } from "@/lib/contract/report";
import { sameProgram } from "@/lib/contract/stage-code";
import { computeStatus } from "@/lib/contract/stage-status";
import { createEarlyStore, type EarlyStore } from "./early-store";
import type { FileStore } from "./file-store";
import { lastRun, type RunState, runReducer } from "./run-state";
import { createStored, useStored } from "./stored";
import type { WorkspaceLab, WorkspaceServices } from "./types";

export interface Run {
  readonly state: RunState;
  /** Whether the run in progress is waiting for the network. */
  readonly isDownloading: boolean;
  /** The results of the stage that ran first, until the run ends. */
  readonly early: EarlyStore;
  /** The evidence of this run and earlier ones. It is undefined until the records have been read. */
  readonly evidence: readonly Evidence[] | undefined;
  /** The student has not moved on to a stage since the last run. A reload does not change that. */
  readonly isFresh: boolean;
  moveOn(): void;
  /** Runs the files as they are now; a run that is under way is superseded. */
  start(seed?: number, options?: RunOptions): void;
  stop(): void;
}

interface RunOptions {
  /** The id of a stage whose results are wanted early. */
  readonly firstStage?: string | undefined;
  /** With this, the open problem is scored even if the student has not attempted it. */
  readonly scoring?: { readonly seed?: number } | undefined;
  /** The lab's other evidence, such as the server's. */
  readonly known?: readonly Evidence[];
  /** The id of the stage whose task and file are open. */
  readonly openStage?: string | undefined;
  /** Other pages read an assigned lab's last run, to tell whether the work has to be submitted. */
  readonly isAssigned?: boolean;
}

/** A run that ends within this many milliseconds goes straight from the old results to the new ones. */
const quickMs = 150;
/** A blocked database delays the results by no more than this. */
const storingMs = 5_000;

interface StartedRun {
  readonly id: number;
  readonly abort: AbortController;
  /** Enters the running state, unless that has happened. */
  readonly show: () => void;
  /** Shows the results of a run that has ended, without waiting until it is stored. */
  finish?: (() => void) | undefined;
}

/** @param offersNext whether the page offers the next stage after a run, and waits for `moveOn` */
export function useRun(
  lab: WorkspaceLab,
  { runner, runs }: Pick<WorkspaceServices, "runner" | "runs">,
  files: FileStore,
  offersNext = true,
): Run {
  const [state, dispatch] = useReducer(runReducer, { phase: "idle" });
  const latestRun = useRef<StartedRun>(null);
  const [early] = useState(createEarlyStore);
  const [isDownloading, setDownloading] = useState(false);
  const [evidence, setEvidence] = useState<readonly Evidence[]>();
  const [freshFlag] = useState(() => createStored(`reconcile.fresh.${lab.id}`, false, Boolean));
  const [isFresh, setFresh] = useStored(freshFlag);
  /** `evidence` as a promise, for a run that ends before the records have been read. */
  const evidencePromise = useRef<Promise<readonly Evidence[]>>(undefined);

  useEffect(() => {
    let isUnmounted = false;
    evidencePromise.current = runs.load().then((stored) => {
      if (isUnmounted) return stored.evidence;
      if (stored.last) {
        dispatch({
          type: "restored",
          run: { ...stored.last, files: files.fit(stored.last.files) },
        });
      }
      setEvidence(stored.evidence);
      return stored.evidence;
    });
    return () => {
      isUnmounted = true;
    };
  }, [runs, files]);

  const reportedFiles = state.phase === "reported" ? state.last.files : undefined;
  // The last run, as long as the student has not moved on from its results.
  const freshRun = isFresh ? lastRun(state) : undefined;

  const start = useCallback(
    (
      seed?: number,
      { firstStage, scoring, known = [], openStage, isAssigned }: RunOptions = {},
    ) => {
      latestRun.current?.finish?.();
      latestRun.current?.abort.abort();
      early.set(undefined);
      setDownloading(false);

      const id = (latestRun.current?.id ?? 0) + 1;
      let isShown = false;
      const thisRun: StartedRun = {
        id,
        abort: new AbortController(),
        show() {
          if (!isShown && !thisRun.abort.signal.aborted) dispatch({ type: "start", id });
          isShown = true;
        },
      };
      latestRun.current = thisRun;

      const text = files.get();
      const isUnchanged = reportedFiles !== undefined && sameFiles(reportedFiles, text);
      // Without an edit the results will look the same, so the running state is the only sign that anything happened.
      if (reportedFiles && !isUnchanged) setTimeout(thisRun.show, quickMs);
      else thisRun.show();

      const { signal } = thisRun.abort;
      const onResult = (result: EarlyResult): void => {
        if (!signal.aborted) early.set(result);
      };
      const onDownload = (isWaiting: boolean): void => {
        if (!signal.aborted) setDownloading(isWaiting);
      };
      const first = firstStage !== undefined && !isUnchanged && { stage: firstStage, onResult };

      void runner
        .run(text, {
          signal,
          onDownload,
          ...(seed !== undefined && { seed }),
          ...(first && { first }),
        })
        .then((report) =>
          !signal.aborted && (scoring || hasAttempted(lab, text))
            ? withOpenProblem(lab, report, (only) => runner.run(text, { ...scoring, only, signal }))
            : report,
        )
        .then(async (report) => {
          const recorded = (await evidencePromise.current) ?? [];
          const computeStatusWith = (browserEvidence: readonly Evidence[]) =>
            computeStatus({ stages: lab.groups, version: lab.version }, [
              ...known,
              ...browserEvidence,
            ]);
          const before = computeStatusWith(recorded).done;

          if (signal.aborted) {
            const wasStopped = latestRun.current === thisRun && report.stop?.code === "cancelled";
            if (wasStopped)
              dispatch({ type: "finished", id, run: { report, files: text, before } });
            return;
          }

          // The same code finishes the same stage again, until the student moves on.
          const isRepeat = freshRun && !report.stop && sameProgram(text, freshRun.files);
          const newEvidence = readEvidence(
            report,
            { source: "browser", at: Date.now() },
            lab.groups,
          );
          const allEvidence = summarizeEvidence([...recorded, ...newEvidence]);
          const { outdated } = computeStatusWith(allEvidence);
          const run = {
            report,
            files: text,
            before: isRepeat ? freshRun.before : before,
            outdated,
            openStage,
          };

          evidencePromise.current = Promise.resolve(allEvidence);
          const storing = runs.keep(run, newEvidence);
          thisRun.finish = () => {
            thisRun.finish = undefined;
            thisRun.show();
            dispatch({ type: "finished", id, run });
            early.set(undefined);
            setEvidence(allEvidence);
            setFresh(offersNext);
          };

          // A student may leave as soon as they see a new success or a repair, so it is stored first.
          if (isAssigned || allEvidence.length > recorded.length) {
            const timeout = new Promise((resolve) => setTimeout(resolve, storingMs));
            await Promise.race([storing, timeout]);
          }
          thisRun.finish?.();
        });
    },
    [lab, runner, runs, files, offersNext, setFresh, reportedFiles, freshRun, early],
  );

  const stop = useCallback(() => {
    const running = latestRun.current;
    if (!running) return;
    if (running.finish) return running.finish();
    running.show();
    running.abort.abort();
    dispatch({ type: "stopped", id: running.id });
    early.set(undefined);
  }, [early]);

  const moveOn = useCallback(() => setFresh(false), [setFresh]);

  useEffect(() => () => latestRun.current?.abort.abort(), []);
  return { state, isDownloading, early, evidence, isFresh, moveOn, start, stop };
}
