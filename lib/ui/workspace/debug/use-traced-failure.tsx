"use client";
import { type ReactNode, useCallback, useMemo, useState } from "react";
import { hasDebuggerStatement } from "@/lib/contract/debugging";
import type { TestReport } from "@/lib/contract/report";
import type { TraceEvent } from "@/lib/sim";
import { PartFailure } from "@/lib/ui/loading/part-failure";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import { Button } from "@/lib/ui/primitives/button";
import { useWorkspace } from "../context";
import { useWords } from "../words";
import type { ShownRun } from "./context";
import styles from "./debug.module.css";
import { EventSource } from "./event-source";
import { expectsTrace, isSameFailure, linesByEvent, mayLackTrace } from "./repeated-failure";

interface TracedFailure {
  /** The result that has the trace, once there is one. */
  readonly traced: TestReport;
  /** Whether the trace is still being recorded. */
  readonly isAwaited: boolean;
  /** Shown instead of a missing trace: a question, or the reason why it could not be recorded. */
  readonly obstacle: ReactNode;
  /** The student's line that caused an event, if that is known. */
  readonly sourceOf: (event: TraceEvent) => ReactNode;
  /** Explains why an event has no line. */
  readonly noSource: ReactNode;
}

/** The second run of each result. The results and the dock share it. */
const repeats = new WeakMap<TestReport, TestReport>();

/** A failed test's trace, and the student's lines in it. The test runs once more if the report has no trace for it, or if `wantsLines`. */
export function useTracedFailure(
  result: TestReport,
  run: ShownRun | undefined,
  wantsLines: boolean,
): TracedFailure {
  const t = useWords().trace;
  const { services } = useWorkspace();
  const debugging = run?.tools ?? services.debugging;
  const { files, seed, tests = [] } = run ?? {};

  const isMissing = mayLackTrace(result, tests);
  // The student agrees to a pause for one result at a time.
  const [mayPauseFor, allowPause] = useState<TestReport>();
  const mustAsk =
    mayPauseFor !== result &&
    !repeats.has(result) &&
    files !== undefined &&
    hasDebuggerStatement(files);

  const isWanted = (isMissing || wantsLines) && !mustAsk;
  const { value: repeated, failure } = useLoaded(
    useCallback(
      async (signal: AbortSignal) => {
        if (!isWanted || !files || seed === undefined) return undefined;
        const second =
          repeats.get(result) ?? (await debugging.retrace(files, result.id, { seed, signal }));
        repeats.set(result, second);
        return second;
      },
      [debugging, isWanted, files, result, seed],
    ),
  );
  const matchingRepeat = useMemo(
    () => (repeated && isSameFailure(result, repeated) ? repeated : undefined),
    [result, repeated],
  );
  const lines = useMemo(() => matchingRepeat && linesByEvent(matchingRepeat), [matchingRepeat]);

  const renderNote = (text: ReactNode): ReactNode => <p className={styles.traceNote}>{text}</p>;
  const problem = mustAsk ? (
    renderNote(
      <>
        {t.wouldPause}{" "}
        <Button size="small" onClick={() => allowPause(result)}>
          {t.runAgain}
        </Button>
      </>,
    )
  ) : failure ? (
    <PartFailure retry={failure.retry} />
  ) : (
    repeated && !matchingRepeat && renderNote(t.differs)
  );
  const isExpected = isMissing && expectsTrace(result, tests);

  return {
    traced: (isMissing && matchingRepeat) || result,
    isAwaited: isExpected && !matchingRepeat,
    obstacle: isExpected && problem,
    sourceOf(event) {
      const at = lines?.get(event.id);
      return at && <EventSource at={at} ranWith={files?.[at.file] ?? ""} />;
    },
    noSource: problem || renderNote(lines ? t.noLine : t.findingLines),
  };
}
