"use client";
import { RotateCcw, Pause, Play, StepBack, StepForward } from "lucide";
import { useMemo, useState } from "react";
import { createPortal } from "react-dom";
import { traceMessages } from "@/lib/i18n/messages/trace";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { Scrollable } from "@/lib/ui/primitives/scrollable";
import { Lanes } from "../canvas/lanes";
import { keysOf } from "../keys";
import { indexAt, momentAt } from "../model/moment";
import type { TraceModel } from "../model/trace-model";
import { Announcer } from "../parts/announcer";
import { PaceChoice } from "../parts/controls";
import { EventCard } from "../parts/event-card";
import { EventTable } from "../parts/event-table";
import { SafePicture } from "../parts/safe-picture";
import { Segments } from "../parts/segments";
import { States } from "../parts/states";
import { ZoomButtons } from "../parts/zoom-controls";
import type { ScenarioFigureProps } from "../scenario-figure";
import { type PlaybackSpeed, usePlayer, useStopping } from "../use-player";
import { useThrottled } from "../use-throttled";
import { useRunView } from "../use-run-view";
import { ms } from "../words/format";
import { zoomOf } from "../zoom";
import type { UnscheduledAction } from "./actions";
import { ActionButtons } from "./action-buttons";
import styles from "./scenario.module.css";

export type Tab = "actions" | "lanes" | "table" | "states";

interface RunningProps extends Pick<
  ScenarioFigureProps,
  "locale" | "lens" | "tallPicture" | "processes" | "buttons" | "faults"
> {
  readonly model: TraceModel;
  /** Where the reader is put when this run begins, in virtual ms. */
  readonly startAt: number;
  readonly limit: number;
  readonly speed: number;
  /** Where the tabs go. They follow the choice of a story, which must keep the focus when it replaces this component. */
  readonly tabsSlot: HTMLElement | null;
  readonly tab: Tab;
  readonly onTab: (tab: Tab) => void;
  readonly onDo: (action: UnscheduledAction, now: number) => void;
  readonly onReset: () => void;
}

const allFaults = ["crash", "pause", "cut"] as const;
/** Pixels that the lanes move in a second of play. */
const pixelsASecond = 90;

/** Plays a scenario. The whole run is computed ahead, and shown as far as the reader has got. */
export function Running({
  model,
  startAt,
  limit,
  speed,
  locale,
  lens,
  tallPicture = false,
  processes,
  buttons = [],
  faults = allFaults,
  tabsSlot,
  tab,
  onTab,
  onDo,
  onReset,
}: RunningProps) {
  const words = traceMessages[locale];
  const run = useRunView(
    model,
    {
      at: Math.max(0, indexAt(model, startAt)),
      time: startAt,
      scale: "time",
      until: limit,
      zoom: pixelsASecond / speed,
    },
    locale,
    lens,
  );
  const paces = useMemo(
    (): readonly PlaybackSpeed[] =>
      [speed / 4, speed, speed * 4].map((rate) => ({ by: "time", rate })),
    [speed],
  );
  const player = usePlayer(model, run, paces[1]!, limit);
  const [reached, setReached] = useState(startAt);
  const { moveTo } = run;
  // A reader's action makes another run, the same up to that moment: go on from there.
  const [seen, setSeen] = useState({ model, startAt });
  if (seen.model !== model) {
    setSeen({ model, startAt });
    setReached(startAt);
    moveTo(indexAt(model, startAt), startAt);
  } else if (run.time > reached) setReached(run.time);

  const { at, time } = useThrottled(run.at, run.time);
  const moment = useMemo(() => momentAt(model, at, time), [model, at, time]);
  const before = useMemo(() => (at > 0 ? momentAt(model, at - 1) : undefined), [model, at]);
  const unthrottledMoment = useMemo(
    () => momentAt(model, indexAt(model, run.time), run.time),
    [model, run.time],
  );
  const manualRun = useStopping(run, player);
  const zoom = zoomOf(run, run.width);
  const isOver = run.time >= limit;
  const processNames = processes ?? model.trace.processes;

  const lanes = (
    <Lanes
      model={model}
      run={manualRun}
      locale={locale}
      lens={lens}
      focus={undefined}
      compact
      horizon={reached}
      onKey={keysOf(model, manualRun, player, zoom, undefined)}
    />
  );
  const { Picture } = lens ?? {};
  const tabs: readonly (readonly [Tab, string])[] = [
    ["actions", words.scenario.actionsTab],
    ...(tallPicture ? [["lanes", words.picture] as const] : []),
    ["table", words.table],
    ["states", words.states.label],
  ];
  const tabPanel = (
    <>
      <div className={styles.record}>
        <Segments label={words.view} value={tab} options={tabs} onChange={onTab} />
        {(tab === "lanes" || !tallPicture) && <ZoomButtons zoom={zoom} locale={locale} />}
      </div>
      <Scrollable className={styles.tab} label={tabs.find(([id]) => id === tab)?.[1] ?? ""}>
        {tab === "actions" && (
          <ActionButtons
            processes={processNames}
            faults={faults}
            buttons={buttons}
            moment={unthrottledMoment}
            locale={locale}
            over={isOver}
            onDo={(action) => onDo(action, run.time)}
          />
        )}
        {tab === "lanes" && lanes}
        {tab === "table" && (
          <EventTable
            model={model}
            run={manualRun}
            locale={locale}
            lens={lens}
            focus={undefined}
            focusIsEnd
            until={reached}
          />
        )}
        {tab === "states" ? (
          <States
            model={model}
            moment={moment}
            before={before}
            pinned={false}
            hidden={run.filter.hiddenProcesses}
            locale={locale}
          />
        ) : (
          <EventCard
            model={model}
            at={at}
            locale={locale}
            lens={lens}
            focus={undefined}
            focusIsEnd
            compact
            until={reached}
            onGo={manualRun.moveTo}
          />
        )}
      </Scrollable>
    </>
  );

  return (
    <div className={styles.stage}>
      <Scrollable className={styles.pictures} label={words.scenario.picture}>
        {Picture && <SafePicture of={Picture} moment={moment} before={before} locale={locale} />}
        {!tallPicture && <div className={styles.timeline}>{lanes}</div>}
      </Scrollable>
      <div className={styles.bar}>
        {/* A lecture's clicker starts the run, and its next click moves on. */}
        <Button
          kind="primary"
          size="small"
          data-go={player.playing || isOver ? undefined : "next"}
          onClick={player.toggle}
        >
          <Icon of={player.playing ? Pause : Play} size={16} />{" "}
          {player.playing ? words.play.pause : words.play.play}
        </Button>
        <Button
          size="small"
          iconOnly
          aria-label={words.play.back}
          title={words.play.back}
          onClick={() => {
            player.stop();
            run.step(-1);
          }}
        >
          <Icon of={StepBack} size={16} />
        </Button>
        <Button
          size="small"
          iconOnly
          aria-label={words.play.forward}
          title={words.play.forward}
          onClick={() => {
            player.stop();
            run.step(1);
          }}
        >
          <Icon of={StepForward} size={16} />
        </Button>
        <Button
          size="small"
          kind="quiet"
          onClick={() => {
            player.stop();
            onReset();
          }}
        >
          <Icon of={RotateCcw} size={16} /> {words.scenario.reset}
        </Button>
        <PaceChoice player={player} paces={paces} usual={speed} locale={locale} />
        <output className={styles.time} aria-live="off">
          {isOver ? words.scenario.atEnd : words.scenario.time} {ms(Math.floor(run.time), locale)}
        </output>
      </div>
      {tabsSlot && createPortal(tabPanel, tabsSlot)}
      <Announcer
        model={model}
        at={run.at}
        quiet={player.playing}
        locale={locale}
        lens={lens}
        until={reached}
      />
    </div>
  );
}
