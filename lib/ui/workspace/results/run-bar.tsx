"use client";
import { type ReactNode, useEffect } from "react";
import { type EarlyResult, hasDebuggerStatement } from "@/lib/contract/debugging";
import { sameFiles, type SourceFiles } from "@/lib/contract/report";
import { stageName } from "@/lib/contract/stages";
import { fill } from "@/lib/i18n/fill";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import { useElapsed } from "@/lib/ui/primitives/use-elapsed";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import { useFiles, useWorkspace } from "../context";
import { useEarlyResult } from "../early-store";
import { useWords } from "../words";
import styles from "./results-head.module.css";

/**
 * A run that lasts this many ms gets a note. By then even an endless loop has been stopped, unless
 * the computer is busy.
 */
const slowRunMs = 8_000;

/** A download that ends within this many ms is not mentioned. */
const quickDownloadMs = 1_000;

/** Screen readers hear an early result only if the verdict does not follow within this many ms. */
const announceAfterMs = 1_000;

/** The result of the stage that ran first. It is outside the live region, and announces itself. */
function EarlyLine({ early, isSlow }: { readonly early: EarlyResult; readonly isSlow: boolean }) {
  const t = useWords().results;
  const { lab, say, announce } = useWorkspace();
  const title = lab.groups.find(({ id }) => id === early.stage)?.title;
  const line = fill(t.early, {
    stage: title ? stageName(say(title)) : early.stage,
    passed: early.tests.filter(({ status }) => status === "passed").length,
    total: early.tests.length,
  });
  useEffect(() => {
    const timer = setTimeout(() => announce(line), announceAfterMs);
    return () => clearTimeout(timer);
  }, [announce, line]);
  return (
    <div data-early-result={isSlow ? "slow" : "quick"}>
      <StatusMark status={isSlow ? "running" : "queued"}>{line}</StatusMark>{" "}
      <VisuallyHidden>{t.earlyOthers}</VisuallyHidden>
    </div>
  );
}

/** Explains a wait once it has lasted `afterMs`. */
function WaitNote({
  afterMs,
  text,
}: {
  readonly afterMs: number;
  readonly text: string;
}): ReactNode {
  return useElapsed(afterMs) && <p>{text}</p>;
}

function Running({
  isDownloading,
  mayPause,
  early,
}: {
  readonly isDownloading: boolean;
  readonly mayPause: boolean;
  readonly early: EarlyResult | undefined;
}) {
  const t = useWords().run;
  const debug = useWords().debug;
  const { canSubmit } = useWorkspace();
  return (
    <div className={styles.bar}>
      {early && <EarlyLine early={early} isSlow />}
      <div role="status">
        {!early && (
          <StatusMark status="running">{mayPause ? debug.mayBePaused : t.running}</StatusMark>
        )}
        {isDownloading && <WaitNote afterMs={quickDownloadMs} text={t.downloading} />}
        {!isDownloading && !mayPause && canSubmit && <WaitNote afterMs={slowRunMs} text={t.long} />}
      </div>
    </div>
  );
}

/** One line on how current the results are: a run is under way, was stopped, or is of older code. */
export function RunBar({ shownFiles }: { readonly shownFiles: SourceFiles | undefined }) {
  const t = useWords();
  const { run, files } = useWorkspace();
  const { state } = run;
  const early = useEarlyResult(run.early);
  const text = useFiles(files);
  if (state.phase === "running") {
    return (
      <Running
        key={state.id}
        isDownloading={run.isDownloading}
        mayPause={hasDebuggerStatement(text)}
        early={early}
      />
    );
  }
  if (early) {
    return (
      <div className={styles.bar}>
        <EarlyLine early={early} isSlow={false} />
      </div>
    );
  }
  if (state.phase === "cancelled") {
    return (
      <p className={styles.bar}>
        <StatusMark status="warning">
          {state.last ? t.results.cancelled : t.results.cancelledFirst}
        </StatusMark>
      </p>
    );
  }
  // The server's report may be about newer code than the last run.
  if (sameFiles(shownFiles, text)) return null;
  if (state.phase === "reported" && !sameFiles(state.last.files, text)) {
    return (
      <p className={styles.bar}>
        <StatusMark status="warning">{t.results.stale}</StatusMark>
      </p>
    );
  }
  return null;
}
