"use client";

import { useState } from "react";
import { FigureLayout } from "@/lib/ui/figure/figure-layout";
import { MoreButton } from "@/lib/ui/figure/more-button";
import { StepButtons } from "@/lib/ui/figure/step-buttons";
import type { FigureProps } from "@/lib/ui/figure/props";
import { runFigure, story } from "../figure";
import { strings as allStrings } from "./figure.words";
import { StorePicture } from "./picture";
import type { Call, Pointer, Step, Strings, Watcher } from "./types";
import { ViewAt } from "./view-at";
import { words } from "./words";
import styles from "./mvcc-store.module.css";

const keys = ["a", "b", "c"];
/** The figure opens on this step, at which the store has two versions of one key, and a tombstone. */
const openingStep = 4;

/** A store that can be stepped through, read at any revision, and at any step be taken over: what the reader does continues from there. */
export default function MvccStoreFigure({ locale }: FigureProps) {
  const strings = allStrings[locale];
  const [{ calls, steps, at }, setTold] = useState(() => ({
    calls: story,
    steps: runFigure(story),
    at: openingStep,
  }));
  const [hasBegun, setBegun] = useState(false);
  const [isOpen, setOpen] = useState(false);
  /** The revision that the reader has chosen to look at; after each step it is the newest again. */
  const [chosen, look] = useState(Infinity);
  const step = steps[at]!;
  const current = step.store.revision ?? 1;
  const revision = Math.min(chosen, current);

  const show = (made: readonly Call[], told: Step[], to: number) => {
    setTold({ calls: made, steps: told, at: Math.min(Math.max(to, 0), told.length - 1) });
    look(Infinity);
    setBegun(true);
  };

  const go = (to: number) => show(calls, steps, to);

  /** Whatever would have come after this step gives way to what the reader does. */
  const make = (call: Call) => {
    const made = [...calls.slice(0, step.calls), call];
    show(made, runFigure(made), made.length);
  };

  const button = (label: string, call: Call) => (
    <button key={label} type="button" className={styles.button} onClick={() => make(call)}>
      {label}
    </button>
  );

  return (
    <FigureLayout
      split="half"
      panel={
        <>
          <StepButtons
            words={strings}
            position={strings.step(at + 1, steps.length, current)}
            at={at}
            count={steps.length}
            onGo={go}
            onRestart={() => show(story, runFigure(story), 0)}
            beginLabel={hasBegun ? undefined : strings.begin}
          />
          <p className={styles.event} role="status">
            {strings.events[step.event.id](step.event)}
          </p>
          <MoreButton label={strings.more} isOpen={isOpen} onChange={setOpen} />
          {isOpen && (
            <>
              <ViewAt strings={strings} step={step} revision={revision} look={look} make={make} />
              <fieldset className={styles.controls}>
                <legend>{strings.yourTurn}</legend>
                <div className={styles.buttons}>
                  <span className={styles.rowName}>{strings.write}</span>
                  {keys.map((key) => button(`put(${key})`, { kind: "put", key }))}
                  {keys.map((key) => button(`delete(${key})`, { kind: "delete", key }))}
                  {button(strings.both, { kind: "both" })}
                </div>
              </fieldset>
            </>
          )}
        </>
      }
    >
      <StorePicture
        store={step.store}
        before={steps[at - 1]?.store}
        pointers={pointersOf(step.watchers, strings)}
        words={words[locale]}
        lookedAt={chosen === Infinity ? undefined : revision}
      />
    </FigureLayout>
  );
}

function pointersOf(watchers: readonly Watcher[], strings: Strings): Pointer[] {
  return watchers.map((watcher, i) => ({
    name: strings.watcher(i + 1, watcher.from),
    next: watcher.next,
    note: strings.told(watcher),
    tone: watcher.compactRevision === undefined ? "calm" : "ended",
  }));
}
