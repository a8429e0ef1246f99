"use client";
import { Filter as FilterIcon, Maximize2, Pin, PinOff } from "lucide";
import { type ReactNode, useId, useMemo, useState } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { traceMessages } from "@/lib/i18n/messages/trace";
import type { ReportedSchedule } from "@/lib/contract/fault-list";
import type { Trace, TraceEvent } from "@/lib/sim";
import { Button } from "@/lib/ui/primitives/button";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Icon } from "@/lib/ui/primitives/icon";
import { IconButton } from "@/lib/ui/primitives/icon-button";
import { Lanes } from "./canvas/lanes";
import { keysOf } from "./keys";
import type { TraceLens } from "./lens";
import { isEverything } from "./model/filter";
import { focusOf } from "./model/focus";
import { momentAt, picturedMoment } from "./model/moment";
import { isSynchronous } from "./model/synchronous";
import { modelOf } from "./model/trace-model";
import { Announcer } from "./parts/announcer";
import { Controls, PaceChoice } from "./parts/controls";
import { EventCard } from "./parts/event-card";
import { EventTable } from "./parts/event-table";
import { FilterPanel } from "./parts/filter-panel";
import { Help, Marks } from "./parts/help";
import { Overview } from "./parts/overview";
import { FaultNote } from "./parts/fault-note";
import { Segments } from "./parts/segments";
import { SafePicture } from "./parts/safe-picture";
import { States } from "./parts/states";
import { ZoomControls } from "./parts/zoom-controls";
import { perTrace } from "./per-trace";
import styles from "./trace-viewer.module.css";
import { paces, usePlayer, useStopping } from "./use-player";
import { useRunView } from "./use-run-view";
import { useThrottled } from "./use-throttled";
import { ms } from "./words/format";
import { zoomOf } from "./zoom";

export interface TraceViewerProps {
  readonly trace: Trace;
  /** Index into `trace.events` of the event to open on: the one that broke the rule. */
  readonly focus?: number | undefined;
  readonly locale: Locale;
  readonly lens?: TraceLens | undefined;
  /** The faults of the run and its seed, told in sentences beside the picture. */
  readonly schedule?: ReportedSchedule | undefined;
  /** Index of the event to open on, where that is not `focus`. */
  readonly openAt?: number | undefined;
  /** Shows the code that caused the selected event, below its description. */
  readonly renderSource?: ((event: TraceEvent) => ReactNode) | undefined;
  /**
   * Set where the picture needs the room. One button, which calls this, then stands in for speed,
   * spacing, zoom, filter and pin. Their keys still work.
   */
  readonly onMaximize?: (() => void) | undefined;
}

/** A recorded run: lanes, messages, faults and states, to be scrubbed, stepped, played, filtered, compared, and read as a table. */
export const TraceViewer = perTrace(Viewer);

function Viewer({
  trace,
  focus: reportedFocus,
  locale,
  lens,
  schedule,
  openAt,
  renderSource,
  onMaximize,
}: TraceViewerProps) {
  const words = traceMessages[locale];
  const model = useMemo(() => modelOf(trace), [trace]);
  const { focus, focusIsEnd } = useMemo(
    () => focusOf(trace, reportedFocus, lens),
    [trace, reportedFocus, lens],
  );

  const view = useRunView(
    model,
    {
      at: openAt ?? focus ?? Math.max(0, model.size - 1),
      isUnmarked: openAt === undefined && (focusIsEnd || focus === undefined),
      scale: "order",
    },
    locale,
    lens,
  );
  const player = usePlayer(model, view, { by: "events", rate: 3 });
  // Choosing an event by hand stops the player.
  const run = useStopping(view, player);

  const [shown, setShown] = useState<"lanes" | "table">("lanes");
  const [filtering, setFiltering] = useState(false);
  const filterId = useId();
  const zoom = zoomOf(run, run.width);

  // The lanes update in every frame. The text beside them is throttled.
  const { at, time } = useThrottled(run.at, run.time);
  const { pinned } = run;
  const moment = useMemo(() => picturedMoment(model, at, time), [model, at, time]);
  const before = useMemo(
    () =>
      pinned !== undefined ? momentAt(model, pinned) : at > 0 ? momentAt(model, at - 1) : undefined,
    [model, at, pinned],
  );

  const card = {
    model,
    at,
    locale,
    lens,
    focus,
    focusIsEnd,
    compact: false,
    onGo: run.moveTo,
    isChosen: run.isChosen,
  };
  const picture = lens?.Picture !== undefined && (
    <SafePicture of={lens.Picture} moment={moment} before={before} locale={locale} />
  );
  const table = (
    <EventTable
      model={model}
      run={run}
      locale={locale}
      lens={lens}
      focus={focus}
      focusIsEnd={focusIsEnd}
    />
  );
  const states = (
    <States
      lens={lens}
      model={model}
      moment={moment}
      before={before}
      locale={locale}
      pinned={pinned !== undefined}
      hidden={run.filter.hiddenProcesses}
    />
  );
  const frame = {
    translate: "no",
    className: classNames("notranslate", styles.viewer),
    "aria-label": words.title,
  } as const;

  if (isSynchronous(trace)) {
    return (
      <section {...frame}>
        {picture}
        {table}
        {trace.truncated && <p className={styles.note}>{words.truncated}</p>}
        <EventCard {...card} renderSource={renderSource} hidesCauses />
        {states}
      </section>
    );
  }

  const hasAllTools = onMaximize === undefined;
  const isFiltered = !isEverything(run.filter);
  const faults = schedule !== undefined && (
    <FaultNote schedule={schedule} model={model} locale={locale} lens={lens} />
  );

  return (
    <section {...frame}>
      <div className={styles.bar}>
        <Controls
          run={run}
          player={player}
          locale={locale}
          size={model.size}
          focus={focus}
          focusIsEnd={focusIsEnd}
        />
        {hasAllTools && <PaceChoice player={player} paces={paces} locale={locale} />}
        {hasAllTools && <ZoomControls run={run} zoom={zoom} locale={locale} />}
        <Segments
          label={words.view}
          value={shown}
          options={[
            ["lanes", words.picture],
            ["table", words.table],
          ]}
          onChange={setShown}
          className={styles.last}
        />
        {(hasAllTools || isFiltered) && (
          <Button
            size="small"
            kind="quiet"
            className={classNames(!isFiltered && styles.terse)}
            title={words.filter.button}
            aria-expanded={filtering}
            aria-controls={filterId}
            onClick={() => setFiltering(!filtering)}
          >
            <Icon of={FilterIcon} size={16} />{" "}
            <span>{isFiltered ? words.filter.active : words.filter.button}</span>
          </Button>
        )}
        {(hasAllTools || pinned !== undefined) && (
          <Button
            size="small"
            kind="quiet"
            className={styles.terse}
            title={pinned === undefined ? words.pin.pin : words.pin.unpin}
            aria-pressed={pinned !== undefined}
            onClick={() => run.setPinned(pinned === undefined ? run.at : undefined)}
          >
            <Icon of={pinned === undefined ? Pin : PinOff} size={16} />{" "}
            <span>{pinned === undefined ? words.pin.pin : words.pin.unpin}</span>
          </Button>
        )}
        {onMaximize && <IconButton icon={Maximize2} label={words.maximize} onClick={onMaximize} />}
      </div>
      {filtering && (hasAllTools || isFiltered) && (
        <FilterPanel model={model} run={run} locale={locale} lens={lens} id={filterId} />
      )}
      {pinned !== undefined && (
        <p className={styles.pinned}>
          {words.pin.pinned(ms(model.time[pinned] ?? model.start, locale))}{" "}
          <Button size="small" kind="quiet" onClick={() => run.moveTo(pinned)}>
            {words.pin.go}
          </Button>
        </p>
      )}
      {shown === "lanes" ? (
        <Lanes
          model={model}
          run={run}
          locale={locale}
          lens={lens}
          focus={focusIsEnd ? undefined : focus}
          compact={false}
          onKey={keysOf(model, run, player, zoom, focus)}
        />
      ) : (
        table
      )}
      <Overview model={model} run={run} focus={focusIsEnd ? undefined : focus} />
      <Marks trace={trace} locale={locale} lens={lens} />
      {faults}
      {trace.truncated && <p className={styles.note}>{words.truncated}</p>}
      <div className={styles.below} data-pictured={lens?.Picture !== undefined}>
        <EventCard {...card} renderSource={renderSource} />
        <div className={styles.beside}>
          {picture}
          {states}
        </div>
      </div>
      <Help locale={locale} />
      <Announcer model={model} at={run.at} quiet={player.playing} locale={locale} lens={lens} />
    </section>
  );
}
