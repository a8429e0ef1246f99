"use client";
import { type ReactNode, useState } from "react";
import type { TestReport } from "@/lib/contract/report";
import type { Locale } from "@/lib/i18n/locales";
import type { Trace, TraceEvent } from "@/lib/sim";
import { PartFailure } from "@/lib/ui/loading/part-failure";
import { Dialog } from "@/lib/ui/primitives/dialog";
import type { TraceLens } from "./lens";
import { spansOf } from "./model/spans";
import { isSynchronous } from "./model/synchronous";
import styles from "./run-picture.module.css";
import { hasStory } from "./story/has-story";
import { useViewerParts } from "./use-viewer-parts";

export type LoadLens = () => Promise<TraceLens | undefined>;

export interface RunPictureMessages {
  readonly title: string;
  readonly loading: string;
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
   * Set if the reader has not asked for the picture. A trace with nothing to draw is then hidden.
   */
  readonly isOptional?: boolean;
  readonly sources?: EventSources;
  /** Shows the large viewer elsewhere, at an event. By default, it opens in a dialog. */
  readonly onEnlarge?: (at: number) => void;
  readonly locale: Locale;
  /** The texts that are needed before the viewer, which has its own, has loaded. */
  readonly words: RunPictureMessages;
}

/**
 * A small picture of a failed test's trace, which the reader can enlarge to the full viewer. It
 * opens on the event that broke the rule.
 */
export function RunPicture({
  loadLens,
  test,
  result,
  isAwaited = false,
  isOptional = false,
  sources,
  onEnlarge,
  locale,
  words,
}: RunPictureProps) {
  // The dialog opens on the event with this index. It is undefined while the dialog is closed.
  const [dialogEventIndex, setDialogEventIndex] = useState<number>();
  const { trace, traceFocus: focus, story, schedule } = result;
  const hasEvents = trace !== undefined && trace.events.length > 0;
  const { value: viewerParts, failure: loadFailure } = useViewerParts(
    loadLens,
    hasEvents || isAwaited,
  );

  if (!hasEvents && !isAwaited) return null;
  if (isOptional && hasEvents) {
    const lens = viewerParts?.lens;
    if (!hasStory({ trace, focus, story, lens }) && !hasDrawing(trace, lens, locale)) return null;
  }
  if (loadFailure) return <PartFailure retry={loadFailure.retry} />;
  if (viewerParts === undefined || !hasEvents)
    return <p className={styles.loading}>{words.loading}</p>;
  const { Summary, Failure, Viewer, lens } = viewerParts;
  const viewerProps = { trace, focus, locale, lens, schedule };

  return (
    <div
      className={styles.picture}
      data-optional={isOptional || undefined}
      onFocus={() => sources?.want()}
    >
      <Summary
        {...viewerProps}
        failure={result.failure}
        story={story}
        onEnlarge={onEnlarge ?? setDialogEventIndex}
        renderSource={sources?.render}
      />
      <Dialog
        title={
          <>
            {test} <span className={styles.kind}>{words.title}</span>
          </>
        }
        closeLabel={words.close}
        full
        open={dialogEventIndex !== undefined}
        onOpenChange={(open) => {
          if (!open) setDialogEventIndex(undefined);
        }}
      >
        {result.failure && <Failure failure={result.failure} locale={locale} />}
        {dialogEventIndex !== undefined && <Viewer {...viewerProps} openAt={dialogEventIndex} />}
      </Dialog>
    </div>
  );
}

/** Whether there are messages, shaded spans or a lab's own picture. Without them, lanes only mark changes of state, and list objects. */
function hasDrawing(trace: Trace, lens: TraceLens | undefined, locale: Locale): boolean {
  if (isSynchronous(trace)) return lens?.Picture !== undefined;
  return (
    lens?.inlinePicture === true ||
    trace.events.some(({ kind }) => kind === "send") ||
    spansOf(trace, lens, locale).length > 0
  );
}
