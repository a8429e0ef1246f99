"use client";
import { RotateCcw } from "lucide";
import type { ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { traceMessages } from "@/lib/i18n/messages/trace";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { Scrollable } from "@/lib/ui/primitives/scrollable";
import type { Moment, TraceLens } from "../lens";
import type { TraceModel } from "../model/trace-model";
import { PaceChoice } from "../parts/controls";
import { EventCard } from "../parts/event-card";
import { EventTable } from "../parts/event-table";
import { Segments } from "../parts/segments";
import { States } from "../parts/states";
import { ZoomButtons } from "../parts/zoom-controls";
import type { PlaybackSpeed, Player } from "../use-player";
import type { RunView } from "../use-run-view";
import { ms } from "../words/format";
import { zoomOf } from "../zoom";
import styles from "./scenario.module.css";

export type Tab = "actions" | "lanes" | "table" | "states";

interface ToolsProps {
  readonly model: TraceModel;
  readonly run: RunView;
  readonly player: Player;
  /** The usual speed, in virtual ms a second. */
  readonly speed: number;
  /** The latest virtual time that the reader has seen. Nothing after it is told. */
  readonly reached: number;
  readonly isOver: boolean;
  /** The index of the event that `moment` follows. */
  readonly at: number;
  readonly moment: Moment;
  readonly before: Moment | undefined;
  readonly locale: Locale;
  readonly lens: TraceLens | undefined;
  readonly actions: ReactNode;
  /** The timeline, if it needs a tab because the picture leaves no room for it. */
  readonly lanes: ReactNode | undefined;
  readonly tab: Tab;
  readonly onTab: (tab: Tab) => void;
  readonly onReset: () => void;
}

/** The reader's actions, and the views of the run's trace. */
export function Tools(props: ToolsProps) {
  const { model, run, player, speed, reached, locale, lens, lanes, tab } = props;
  const words = traceMessages[locale];
  const paces = [speed / 4, speed, speed * 4].map((rate): PlaybackSpeed => ({ by: "time", rate }));
  const tabs: readonly (readonly [Tab, string])[] = [
    ["actions", words.scenario.actionsTab],
    ...(lanes ? [["lanes", words.picture] as const] : []),
    ["table", words.table],
    ["states", words.states.label],
  ];

  return (
    <>
      <div className={styles.bar}>
        <Button size="small" onClick={props.onReset}>
          <Icon of={RotateCcw} size={16} /> {words.scenario.reset}
        </Button>
        <PaceChoice player={player} paces={paces} usual={speed} locale={locale} />
        <output className={styles.time} aria-live="off">
          {props.isOver ? words.scenario.atEnd : words.scenario.time}{" "}
          {ms(Math.floor(run.time), locale)}
        </output>
      </div>
      <div className={styles.bar}>
        <Segments label={words.view} value={tab} options={tabs} onChange={props.onTab} />
        {(tab === "lanes" || !lanes) && (
          <ZoomButtons zoom={zoomOf(run, run.width)} locale={locale} />
        )}
      </div>
      <Scrollable className={styles.tab} label={tabs.find(([id]) => id === tab)?.[1] ?? ""}>
        {tab === "actions" && props.actions}
        {tab === "lanes" && lanes}
        {tab === "table" && (
          <EventTable
            model={model}
            run={run}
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
            moment={props.moment}
            before={props.before}
            pinned={false}
            hidden={run.filter.hiddenProcesses}
            locale={locale}
          />
        ) : (
          <EventCard
            model={model}
            at={props.at}
            locale={locale}
            lens={lens}
            focus={undefined}
            focusIsEnd
            compact
            until={reached}
            onGo={run.moveTo}
          />
        )}
      </Scrollable>
    </>
  );
}
