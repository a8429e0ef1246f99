"use client";
import { type ReactNode, useState } from "react";
import type { TestReport } from "@/lib/contract/report";
import { PartFailure } from "@/lib/ui/loading/part-failure";
import { findStoryEnd } from "@/lib/ui/trace-viewer/story/failed-run";
import { useViewerParts } from "@/lib/ui/trace-viewer/use-viewer-parts";
import { useWorkspace } from "../context";
import type { ShownRun } from "../debug/context";
import { useTracedFailure } from "../debug/use-traced-failure";
import { useLayout } from "../use-layout";
import { useMediaQuery } from "../use-media-query";
import { useLocale, useWords } from "../words";
import styles from "./dock.module.css";

interface Props {
  readonly result: TestReport;
  readonly run: ShownRun;
}

/** The whole trace of the docked test, with links to the student's lines. */
export function DockedTrace(props: Props): ReactNode {
  const t = useWords().dock;
  return (
    <div className={styles.trace}>
      {props.result.failure || props.result.trace ? (
        <Trace {...props} />
      ) : (
        <p>{props.result.status === "passed" ? t.passes : t.stopped}</p>
      )}
    </div>
  );
}

function Trace({ result, run }: Props): ReactNode {
  const t = useWords();
  const locale = useLocale();
  const { services } = useWorkspace();
  const maximize = useMaximize();
  // The dock covers the results, so it repeats the failure where that leaves room for the trace.
  const isTall = useMediaQuery("(min-height: 720px)");
  const { traced, isAwaited, obstacle, sourceOf, noSource } = useTracedFailure(result, run, true);
  const { value: parts, failure: notLoaded } = useViewerParts(services.loadLens, true);
  const { trace, traceFocus, schedule, failure } = traced;
  if (obstacle) return obstacle;
  if (notLoaded) return <PartFailure retry={notLoaded.retry} />;
  if (!parts || isAwaited) return <p role="status">{t.trace.loading}</p>;
  if (!trace?.events.length) return <p>{t.dock.noTrace}</p>;
  return (
    <>
      {isTall && failure && <parts.Failure failure={failure} locale={locale} />}
      <parts.Viewer
        trace={trace}
        focus={traceFocus}
        schedule={schedule}
        lens={parts.lens}
        locale={locale}
        openAt={findStoryEnd(traced)}
        onMaximize={maximize}
        renderSource={(event) => sourceOf(event) ?? noSource}
      />
    </>
  );
}

/** Returns the function that maximizes the trace, or undefined if it is maximized. */
function useMaximize(): (() => void) | undefined {
  const { maximized, columnOf, toggleMaximized } = useWorkspace();
  // On a small screen, the dock fills the page already, so the button only adds the controls.
  const isOnlyPane = useLayout() === "tabs";
  const [hasAsked, setAsked] = useState(false);
  const isMaximized = maximized !== undefined && columnOf(maximized) === columnOf("dock");
  if (isOnlyPane ? hasAsked : isMaximized) return undefined;

  return () => {
    // The button disappears, and would take the focus with it.
    document.getElementById("workspace-dock")?.focus();
    if (isOnlyPane) setAsked(true);
    else toggleMaximized("dock");
  };
}
