"use client";
import { Flag } from "lucide";
import { type ReactNode, useMemo, useRef } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { traceMessages } from "@/lib/i18n/messages/trace";
import type { Trace, TraceEvent } from "@/lib/sim";
import { Button } from "@/lib/ui/primitives/button";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Icon } from "@/lib/ui/primitives/icon";
import { Lanes } from "./canvas/lanes";
import { keysOf } from "./keys";
import type { TraceLens } from "./lens";
import { focusOf } from "./model/focus";
import { momentAt, picturedMoment } from "./model/moment";
import { isSynchronous } from "./model/synchronous";
import { modelOf, type TraceModel } from "./model/trace-model";
import { Announcer } from "./parts/announcer";
import { EventCard } from "./parts/event-card";
import { EventTable } from "./parts/event-table";
import { FaultNote } from "./parts/fault-note";
import { Marks } from "./parts/help";
import { SafePicture } from "./parts/safe-picture";
import { perTrace } from "./per-trace";
import { type FailedRun, hasStory, isShort } from "./story/failed-run";
import { StorySummary } from "./story/story-summary";
import styles from "./trace-viewer.module.css";
import { usePlayer, useStopping } from "./use-player";
import { useRunView } from "./use-run-view";
import { useThrottled } from "./use-throttled";
import { zoomOf } from "./zoom";

export interface RunSummaryProps {
  readonly run: FailedRun;
  readonly trace: Trace;
  readonly locale: Locale;
  readonly lens: TraceLens | undefined;
  /** Whether a run without a story is drawn below its faults. */
  readonly isDrawn: boolean;
  /** Shows the code that caused an event. */
  readonly renderSource?: ((event: TraceEvent) => ReactNode) | undefined;
}

/** A failed run in a narrow column: its story, or else its faults and its picture. */
export const RunSummary = perTrace(Summary);

function Summary(props: RunSummaryProps): ReactNode {
  const { run, trace, locale, lens, isDrawn } = props;
  const model = useMemo(() => modelOf(trace), [trace]);
  if (hasStory(run)) return <StorySummary run={run} model={model} locale={locale} lens={lens} />;

  // The picture of a short run has all of its faults, but not the seed of a schedule.
  const listsFaults = run.schedule !== undefined || !isDrawn || !isShort(trace);
  return (
    <div
      role="group"
      translate="no"
      className={classNames("notranslate", styles.viewer)}
      aria-label={traceMessages[locale].title}
    >
      {listsFaults && (
        <FaultNote schedule={run.schedule} model={model} locale={locale} lens={lens} />
      )}
      {isDrawn && <WholeRun {...props} model={model} />}
    </div>
  );
}

/** Where a run went wrong, in the lab's own picture if that fits, or else in lanes. */
function WholeRun({
  run: { traceFocus: reportedFocus },
  trace,
  model,
  locale,
  lens,
  renderSource,
}: RunSummaryProps & { readonly model: TraceModel }): ReactNode {
  const words = traceMessages[locale];
  const { focus, focusIsEnd } = useMemo(
    () => focusOf(trace, reportedFocus, lens),
    [trace, reportedFocus, lens],
  );

  const view = useRunView(
    model,
    {
      at: focus ?? Math.max(0, model.size - 1),
      isUnmarked: focusIsEnd || focus === undefined,
      scale: "order",
    },
    locale,
    lens,
  );
  const player = usePlayer(model, view, { by: "events", rate: 3 });
  const run = useStopping(view, player);
  const { at, time } = useThrottled(run.at, run.time);

  // A lens finds the first wrong step, but the failure's message is about how the run ended. The picture has to agree with the message.
  const showsEnd = lens?.pictureAtEnd === true && focus !== reportedFocus;
  const picturedIndex = showsEnd ? model.size - 1 : at;
  const moment = useMemo(
    () => picturedMoment(model, picturedIndex, showsEnd ? undefined : time),
    [model, picturedIndex, showsEnd, time],
  );
  const before = useMemo(
    () => (picturedIndex > 0 ? momentAt(model, picturedIndex - 1) : undefined),
    [model, picturedIndex],
  );

  const card = {
    model,
    at,
    locale,
    lens,
    focus,
    focusIsEnd,
    compact: true,
    onGo: run.moveTo,
    isChosen: run.isChosen,
  };
  const hasTimeline = !isSynchronous(trace);
  const Picture = lens?.inlinePicture || !hasTimeline ? lens?.Picture : undefined;
  const isEnd = focusIsEnd || focus === undefined;
  // The failure's message already quotes the exception that ended the run.
  const isThrow = at === focus && trace.events[at]?.kind === "error";

  const lanes = useRef<HTMLDivElement>(null);
  const returnButton = focus !== undefined && run.at !== focus && (
    <Button
      size="small"
      kind="quiet"
      onClick={() => {
        run.moveTo(focus);
        // This button disappears now, so the focus must move.
        lanes.current?.querySelector<HTMLElement>("[role=slider]")?.focus();
      }}
    >
      <Icon of={Flag} size={16} /> {focusIsEnd ? words.play.end : words.play.failure}
    </Button>
  );

  return (
    <>
      {Picture && (
        <>
          {/* The last event of a run is rarely its mistake. */}
          {!isEnd && !isThrow && <EventCard {...card} renderSource={renderSource} plain />}
          <figure className={styles.moment}>
            <figcaption>{isEnd || showsEnd ? words.moment.end : words.moment.focus}</figcaption>
            <SafePicture of={Picture} moment={moment} before={before} locale={locale} />
          </figure>
        </>
      )}
      {!Picture && !hasTimeline && (
        <EventTable
          model={model}
          run={run}
          locale={locale}
          lens={lens}
          focus={focus}
          focusIsEnd={focusIsEnd}
        />
      )}
      {!Picture && hasTimeline && (
        <>
          <div ref={lanes}>
            <Lanes
              model={model}
              run={run}
              locale={locale}
              lens={lens}
              focus={focusIsEnd ? undefined : focus}
              compact
              onKey={keysOf(model, run, player, zoomOf(run, run.width), focus)}
            />
          </div>
          <div className={styles.underLanes}>
            <Marks trace={trace} locale={locale} lens={lens} />
            {returnButton}
          </div>
          {!isThrow && <EventCard {...card} renderSource={renderSource} hidesCauses />}
          <Announcer model={model} at={run.at} quiet={player.playing} locale={locale} lens={lens} />
        </>
      )}
      {trace.truncated && <p className={styles.note}>{words.truncated}</p>}
    </>
  );
}
