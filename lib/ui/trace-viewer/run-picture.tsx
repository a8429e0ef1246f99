"use client";
import { Maximize } from "lucide";
import { type ReactNode, useState } from "react";
import type { TestReport } from "@/lib/contract/report";
import type { Locale } from "@/lib/i18n/locales";
import type { Trace, TraceEvent } from "@/lib/sim";
import { PartFailure } from "@/lib/ui/loading/part-failure";
import { Button } from "@/lib/ui/primitives/button";
import { Dialog } from "@/lib/ui/primitives/dialog";
import { Icon } from "@/lib/ui/primitives/icon";
import type { TraceLens } from "./lens";
import { spansOf } from "./model/spans";
import { isSynchronous } from "./model/synchronous";
import styles from "./run-picture.module.css";
import { findStoryEnd, hasStory, isShort, listRunFaults } from "./story/failed-run";
import { useViewerParts } from "./use-viewer-parts";

export type LoadLens = () => Promise<TraceLens | undefined>;

export interface RunPictureMessages {
  readonly title: string;
  readonly loading: string;
  readonly enlarge: string;
  readonly close: string;
}

/** Links the events of a trace to the code that caused them. */
export interface EventSources {
  /** Called when the reader starts to explore the trace, and again after that. */
  want(): void;
  readonly render: (event: TraceEvent) => ReactNode;
}

interface RunPictureProps {
  /** Loads the lab's lens, which interprets its traces. A different function causes a new load. */
  readonly loadLens: LoadLens | undefined;
  /** The test's title. */
  readonly test: string;
  readonly result: Pick<TestReport, "failure" | "trace" | "traceFocus" | "story" | "schedule">;
  /** Whether the result's trace is still being recorded. */
  readonly isAwaited?: boolean;
  /**
   * Set if the reader has not asked for the picture, and has another way to the full viewer. Only a
   * picture that says something at a glance is then drawn.
   */
  readonly isOptional?: boolean;
  readonly sources?: EventSources;
  readonly locale: Locale;
  /** The texts that are needed before the viewer, which has its own, has loaded. */
  readonly words: RunPictureMessages;
}

/** A failed test's run in a narrow column, with a button that opens the full viewer in a dialog. */
export function RunPicture({
  loadLens,
  test,
  result,
  isAwaited = false,
  isOptional = false,
  sources,
  locale,
  words,
}: RunPictureProps) {
  const [isEnlarged, setEnlarged] = useState(false);
  const { trace, traceFocus, schedule } = result;
  const hasEvents = trace !== undefined && trace.events.length > 0;
  const { value: viewerParts, failure: loadFailure } = useViewerParts(
    loadLens,
    hasEvents || isAwaited,
  );

  if (!hasEvents && !isAwaited) return null;

  const isDrawn = !isOptional || (hasEvents && hasDrawing(trace, viewerParts?.lens, locale));
  const hasFaults = schedule !== undefined || listRunFaults(result).length > 0;
  if (hasEvents && !isDrawn && !hasFaults && !hasStory(result)) return null;
  if (loadFailure) return <PartFailure retry={loadFailure.retry} />;
  if (viewerParts === undefined || !hasEvents)
    return <p className={styles.loading}>{words.loading}</p>;
  const { Summary, Failure, Viewer, lens } = viewerParts;

  return (
    <div
      className={styles.picture}
      data-optional={isOptional || undefined}
      onFocus={() => sources?.want()}
    >
      <Summary
        run={result}
        trace={trace}
        locale={locale}
        lens={lens}
        isDrawn={isDrawn}
        renderSource={sources?.render}
      />
      {!isOptional && (
        <>
          <Button size="small" className={styles.enlarge} onClick={() => setEnlarged(true)}>
            <Icon of={Maximize} size={16} /> {words.enlarge}
          </Button>
          <Dialog
            title={
              <>
                {test} <span className={styles.kind}>{words.title}</span>
              </>
            }
            closeLabel={words.close}
            full
            open={isEnlarged}
            onOpenChange={setEnlarged}
          >
            {result.failure && <Failure failure={result.failure} locale={locale} />}
            {isEnlarged && (
              <Viewer
                trace={trace}
                focus={traceFocus}
                openAt={findStoryEnd(result)}
                schedule={schedule}
                locale={locale}
                lens={lens}
              />
            )}
          </Dialog>
        </>
      )}
    </div>
  );
}

/**
 * Whether there is a lab's own picture, or a short run with messages or shaded spans. Other lanes
 * show only changes of state, or whatever traffic happened to come last.
 */
function hasDrawing(trace: Trace, lens: TraceLens | undefined, locale: Locale): boolean {
  if (isSynchronous(trace)) return lens?.Picture !== undefined;
  if (lens?.inlinePicture) return true;
  if (!isShort(trace)) return false;
  return (
    trace.events.some(({ kind }) => kind === "send") || spansOf(trace, lens, locale).length > 0
  );
}
