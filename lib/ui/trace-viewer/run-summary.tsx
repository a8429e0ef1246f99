"use client";
import { Flag, Maximize } from "lucide";
import { type ReactNode, useMemo, useRef } from "react";
import type { Failure } from "@/lib/contract/report";
import type { NamedEvent } from "@/lib/contract/story";
import { traceMessages } from "@/lib/i18n/messages/trace";
import { Button } from "@/lib/ui/primitives/button";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Icon } from "@/lib/ui/primitives/icon";
import { Lanes } from "./canvas/lanes";
import { keysOf } from "./keys";
import { focusOf } from "./model/focus";
import { momentAt } from "./model/moment";
import { isSynchronous } from "./model/synchronous";
import { modelOf } from "./model/trace-model";
import { Announcer } from "./parts/announcer";
import { EventCard } from "./parts/event-card";
import { EventTable } from "./parts/event-table";
import { Marks } from "./parts/help";
import { SafePicture } from "./parts/safe-picture";
import { ScheduleNote } from "./parts/schedule-note";
import type { TraceViewerProps } from "./trace-viewer";
import { perTrace } from "./per-trace";
import { hasStory } from "./story/has-story";
import { StorySummary } from "./story/story-summary";
import styles from "./trace-viewer.module.css";
import { usePlayer, useStopping } from "./use-player";
import { useRunView } from "./use-run-view";
import { useThrottled } from "./use-throttled";
import { zoomOf } from "./zoom";

export interface RunSummaryProps extends Omit<TraceViewerProps, "openAt"> {
  readonly failure?: Failure | undefined;
  /** The events that the failed check has named. */
  readonly story?: readonly NamedEvent[] | undefined;
  /** Called with the chosen event, for the full viewer to open on. */
  readonly onEnlarge: (at: number) => void;
}

/** A failed run in a narrow column. */
export function RunSummary(props: RunSummaryProps): ReactNode {
  return hasStory(props) ? <StorySummary {...props} /> : <WholeRun {...props} />;
}

const WholeRun = perTrace(Summary);

/** A short run: where it went wrong, in the lab's own picture if that fits, or else in lanes. */
function Summary({
  trace,
  focus: reportedFocus,
  locale,
  lens,
  schedule,
  onEnlarge,
  renderSource,
}: RunSummaryProps) {
  const words = traceMessages[locale];
  const model = useMemo(() => modelOf(trace), [trace]);
  const { focus, focusIsEnd } = useMemo(
    () => focusOf(trace, reportedFocus, lens),
    [trace, reportedFocus, lens],
  );

  const view = useRunView(
    model,
    { at: focus ?? Math.max(0, model.size - 1), scale: "order" },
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
    () => momentAt(model, picturedIndex, showsEnd ? undefined : time),
    [model, picturedIndex, showsEnd, time],
  );
  const before = useMemo(
    () => (picturedIndex > 0 ? momentAt(model, picturedIndex - 1) : undefined),
    [model, picturedIndex],
  );

  const card = { model, at, locale, lens, focus, focusIsEnd, compact: true, onGo: run.moveTo };
  const hasTimeline = !isSynchronous(trace);
  const Picture = lens?.inlinePicture || !hasTimeline ? lens?.Picture : undefined;
  const isEnd = focusIsEnd || focus === undefined;
  // The failure's message already quotes the exception that ended the run.
  const isThrow = at === focus && trace.events[at]?.kind === "error";

  const enlargeButton = useRef<HTMLButtonElement>(null);
  const buttons = (
    <div className={styles.bar}>
      <Button
        ref={enlargeButton}
        size="small"
        onClick={() => {
          player.stop();
          onEnlarge(run.at);
        }}
      >
        <Icon of={Maximize} size={16} /> {words.enlarge}
      </Button>
      {focus !== undefined && run.at !== focus && (
        <Button
          size="small"
          kind="quiet"
          onClick={() => {
            run.moveTo(focus);
            // This button disappears now, so the focus must move.
            enlargeButton.current?.focus();
          }}
        >
          <Icon of={Flag} size={16} /> {focusIsEnd ? words.play.end : words.play.failure}
        </Button>
      )}
    </div>
  );

  return (
    <div
      role="group"
      translate="no"
      className={classNames("notranslate", styles.viewer)}
      aria-label={words.title}
    >
      {schedule !== undefined && <ScheduleNote schedule={schedule} locale={locale} />}
      {Picture && (
        <>
          {/* The last event of a run is rarely its mistake. */}
          {!isEnd && !isThrow && <EventCard {...card} renderSource={renderSource} plain />}
          <figure className={styles.moment}>
            <figcaption>{isEnd || showsEnd ? words.moment.end : words.moment.focus}</figcaption>
            <SafePicture of={Picture} moment={moment} before={before} locale={locale} />
          </figure>
          {buttons}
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
          <Lanes
            model={model}
            run={run}
            locale={locale}
            lens={lens}
            focus={focusIsEnd ? undefined : focus}
            compact
            onKey={keysOf(model, run, player, zoomOf(run, run.width), focus)}
          />
          <div className={styles.underLanes}>
            {buttons}
            <Marks trace={trace} locale={locale} lens={lens} />
          </div>
          {!isThrow && <EventCard {...card} renderSource={renderSource} hidesCauses />}
          <Announcer model={model} at={run.at} quiet={player.playing} locale={locale} lens={lens} />
        </>
      )}
      {trace.truncated && <p className={styles.note}>{words.truncated}</p>}
    </div>
  );
}
