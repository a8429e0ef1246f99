"use client";
import { useMemo, useState } from "react";
import { traceMessages } from "@/lib/i18n/messages/trace";
import { FigureLayout } from "@/lib/ui/figure/figure-layout";
import { MoreButton } from "@/lib/ui/figure/more-button";
import { Scrollable } from "@/lib/ui/primitives/scrollable";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import { Lanes } from "../canvas/lanes";
import { keysOf } from "../keys";
import { indexAt, momentAt } from "../model/moment";
import type { TraceModel } from "../model/trace-model";
import { Announcer } from "../parts/announcer";
import type { ScenarioFigureProps } from "../scenario-figure";
import { useStopping } from "../use-player";
import { useRunView } from "../use-run-view";
import { useThrottled } from "../use-throttled";
import { zoomOf } from "../zoom";
import { ActionButtons } from "./action-buttons";
import type { UnscheduledAction } from "./actions";
import { PlayBar } from "./play-bar";
import styles from "./scenario.module.css";
import { StepList } from "./step-list";
import { StepPicture } from "./step-picture";
import { findStep, narrate, type Plan, positionAt } from "./steps";
import { type Tab, Tools } from "./tools";
import { usePlayback } from "./use-playback";

interface RunningProps extends Pick<
  ScenarioFigureProps,
  "locale" | "lens" | "tallPicture" | "processes" | "buttons" | "faults"
> {
  readonly model: TraceModel;
  readonly plan: Plan;
  /** The virtual time at which the reader continues, where that is not the story's opening. */
  readonly resumeAt: number | undefined;
  readonly limit: number;
  readonly speed: number;
  /** Whether the actions and the trace are shown in place of the steps. */
  readonly isOpen: boolean;
  readonly onOpen: (isOpen: boolean) => void;
  readonly tab: Tab;
  readonly onTab: (tab: Tab) => void;
  readonly onDo: (action: UnscheduledAction, now: number) => void;
  readonly onReset: () => void;
}

const allFaults = ["crash", "pause", "cut"] as const;
/** Pixels that the lanes move in a second of play. */
const pixelsASecond = 90;

/** Plays a scenario. The whole run is computed ahead, and shown as far as the reader has got. */
export function Running(props: RunningProps) {
  const { model, plan, resumeAt, limit, speed, locale, lens, buttons, isOpen } = props;
  const words = traceMessages[locale].scenario;
  const narration = useMemo(
    () => narrate(model, plan, { locale, lens, buttons }),
    [model, plan, locale, lens, buttons],
  );
  const { steps, isWritten } = narration;
  const start = resumeAt === undefined ? narration.opening : positionAt(model, resumeAt);
  const run = useRunView(
    model,
    { ...start, scale: "time", until: limit, zoom: pixelsASecond / speed },
    locale,
    lens,
  );
  const playback = usePlayback(model, run, { narration, isOpen, speed, limit });
  const { player } = playback;
  const manualRun = useStopping(run, player);

  // A reader's action makes another run, the same up to that moment: go on from there.
  const [reached, setReached] = useState(start.time);
  const [seenModel, setSeenModel] = useState(model);
  if (seenModel !== model) {
    setSeenModel(model);
    setReached(start.time);
    run.moveTo(start.at, start.time);
  } else if (run.time > reached) {
    setReached(run.time);
  }

  const shown = useThrottled(run.at, run.time);
  const current = findStep(narration, shown);
  const moment = useMemo(() => momentAt(model, shown.at, shown.time), [model, shown]);
  // The picture marks what has changed since the reader's last stop: a step, or an event.
  const lastStop = isWritten && !isOpen ? (steps[current - 1]?.at ?? -1) : shown.at - 1;
  const before = useMemo(
    () => (lastStop < 0 ? undefined : momentAt(model, lastStop)),
    [model, lastStop],
  );
  const isOver = run.time >= limit;

  const Picture = lens?.Picture;
  const hasLanesTab = Picture !== undefined && props.tallPicture === true;

  const lanes = (
    <Lanes
      model={model}
      run={manualRun}
      locale={locale}
      lens={lens}
      focus={undefined}
      compact
      horizon={reached}
      onKey={keysOf(model, manualRun, player, zoomOf(run, run.width), undefined)}
    />
  );

  const tools = isOpen && (
    <Tools
      model={model}
      run={manualRun}
      player={player}
      speed={speed}
      reached={reached}
      isOver={isOver}
      at={shown.at}
      moment={moment}
      before={before}
      locale={locale}
      lens={lens}
      actions={
        <ActionButtons
          processes={props.processes ?? model.trace.processes}
          faults={props.faults ?? allFaults}
          buttons={buttons ?? []}
          moment={momentAt(model, indexAt(model, run.time), run.time)}
          locale={locale}
          over={isOver}
          onDo={(action) => props.onDo(action, run.time)}
        />
      }
      lanes={hasLanesTab ? lanes : undefined}
      tab={props.tab}
      onTab={props.onTab}
      onReset={() => {
        player.stop();
        props.onReset();
      }}
    />
  );

  // The tools take the place of the steps, of which one sentence stays.
  const summary = plan.story.text?.[locale] ?? (isOpen ? steps[current]?.text : undefined);
  const about = plan.takenOverAt === undefined ? summary : words.mine;

  const panel = (
    <div className={styles.panel} data-open={isOpen}>
      <PlayBar
        locale={locale}
        playing={player.playing}
        isStarted={playback.isStarted}
        unit={isOpen ? "event" : "step"}
        canGoBack={playback.canGoBack}
        canGoForward={playback.canGoForward}
        onToggle={player.toggle}
        onMove={playback.move}
      >
        <MoreButton
          label={words.more}
          isOpen={isOpen}
          onChange={(opens) => {
            player.stop();
            props.onOpen(opens);
          }}
        />
      </PlayBar>
      {about !== undefined && <p className={styles.about}>{about}</p>}
      {tools || (
        <>
          <StepList
            label={words.steps}
            steps={steps}
            current={current}
            isFollowed={playback.isStarted}
          />
          <VisuallyHidden role="status">
            {playback.isStarted && steps[current]?.text}
          </VisuallyHidden>
        </>
      )}
      {isOpen && (
        <Announcer
          model={model}
          at={run.at}
          quiet={player.playing}
          locale={locale}
          lens={lens}
          until={reached}
        />
      )}
    </div>
  );

  return (
    <FigureLayout split="half" panel={panel}>
      <div className={styles.stage} data-open={isOpen}>
        <Scrollable className={styles.pictures} label={words.picture}>
          {Picture && (
            <StepPicture
              of={Picture}
              model={model}
              steps={isWritten ? steps : []}
              moment={moment}
              before={before}
              locale={locale}
            />
          )}
          {(!Picture || (isOpen && !hasLanesTab)) && <div className={styles.timeline}>{lanes}</div>}
        </Scrollable>
      </div>
    </FigureLayout>
  );
}
