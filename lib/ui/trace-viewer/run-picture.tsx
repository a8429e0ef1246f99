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
  /** Brings what reads the lab's traces. The same function each time, or it is asked again. */
  readonly loadLens: LoadLens | undefined;
  /** The test's title. */
  readonly test: string;
  readonly result: Pick<TestReport, "failure" | "trace" | "traceFocus" | "schedule">;
  /** Whether the result's trace is still being recorded. */
  readonly isAwaited?: boolean;
  /** Set where the reader has not asked for it. It is then left out if it would only list objects. */
  readonly isOptional?: boolean;
  readonly sources?: EventSources;
  /** Shows the large viewer elsewhere, at an event. By default, it opens in a dialog. */
  readonly onEnlarge?: (at: number) => void;
  readonly locale: Locale;
  /** What is said before the viewer and its own words are there. */
  readonly words: RunPictureMessages;
}

/** The run of a failed test as a picture, small beside its words and large on demand; it opens on the event that broke the rule. */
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
  // The event on which the dialog opens, while it is open.
  const [enlarged, setEnlarged] = useState<number>();
  const { trace, traceFocus: focus, schedule } = result;
  const some = trace !== undefined && trace.events.length > 0;
  const { value: loaded, failure } = useViewerParts(loadLens, some || isAwaited);

  if (!some && !isAwaited) return null;
  if (isOptional && some && !hasDrawing(trace, loaded?.lens, locale)) return null;
  if (failure) return <PartFailure retry={failure.retry} />;
  if (loaded === undefined || !some) return <p className={styles.loading}>{words.loading}</p>;
  const { Summary, Failure, Viewer, lens } = loaded;
  const common = { trace, focus, locale, lens, schedule };
  return (
    <div
      className={styles.picture}
      data-optional={isOptional || undefined}
      onFocus={() => sources?.want()}
    >
      <Summary {...common} onEnlarge={onEnlarge ?? setEnlarged} renderSource={sources?.render} />
      <Dialog
        title={
          <>
            {test} <span className={styles.kind}>{words.title}</span>
          </>
        }
        closeLabel={words.close}
        full
        open={enlarged !== undefined}
        onOpenChange={(open) => {
          if (!open) setEnlarged(undefined);
        }}
      >
        {result.failure && <Failure failure={result.failure} locale={locale} />}
        {enlarged !== undefined && <Viewer {...common} openAt={enlarged} />}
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
