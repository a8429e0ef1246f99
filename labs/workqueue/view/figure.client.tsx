"use client";

import { useCallback, useEffect, useState } from "react";
import { FigureLayout } from "@/lib/ui/figure/figure-layout";
import { MoreButton } from "@/lib/ui/figure/more-button";
import { StepButtons } from "@/lib/ui/figure/step-buttons";
import type { FigureProps } from "@/lib/ui/figure/props";
import { settled } from "@/lib/contract/settled";
import { runFigure, story } from "../figure";
import { strings as allStrings } from "./figure.words";
import { Controls } from "./controls";
import { Picture } from "./picture";
import type { Call, Step } from "./types";
import styles from "./workqueue-figure.module.css";

interface Told {
  readonly calls: readonly Call[];
  /** The results of the calls. */
  readonly steps: readonly Step[];
  /** Index of the step that is shown. */
  readonly at: number;
}

/** The figure opens on this step, at which a key is added while a worker has it. */
const openingStep = 6;

/** A work queue that can be stepped through, and at any step be taken over: what the reader does continues from there. */
export default function WorkqueueFigure({ locale }: FigureProps) {
  const strings = allStrings[locale];
  const [{ calls, steps, at }, setTold] = useState<Told>({ calls: story, steps: [], at: 0 });
  const tell = useCallback((made: readonly Call[], from: number) => {
    void runFigure(made, settled).then((told) => setTold({ calls: made, steps: told, at: from }));
  }, []);
  useEffect(() => tell(story, openingStep), [tell]);
  const [hasBegun, setBegun] = useState(false);
  const [isOpen, setOpen] = useState(false);

  const step = steps[at];
  if (step === undefined) return null;

  const go = (to: number) =>
    setTold({ calls, steps, at: Math.min(Math.max(to, 0), steps.length - 1) });

  /** Whatever would have come after this step gives way to what the reader does. */
  const make = (call: Call) => {
    setBegun(true);
    tell(
      [...calls.slice(0, step.calls), call],
      steps.filter((other) => other.calls <= step.calls).length,
    );
  };

  const restart = () => {
    setBegun(true);
    tell(story, 0);
  };

  return (
    <FigureLayout
      split="half"
      panel={
        <>
          <StepButtons
            words={strings}
            position={strings.step(at + 1, steps.length, step.time)}
            at={at}
            count={steps.length}
            onGo={go}
            onRestart={restart}
            beginLabel={hasBegun ? undefined : strings.begin}
          />
          <p className={styles.event} role="status">
            {strings.events[step.event.id](step.event)}
          </p>
          <MoreButton label={strings.more} isOpen={isOpen} onChange={setOpen} />
          {isOpen && <Controls strings={strings} step={step} make={make} />}
        </>
      }
    >
      <Picture strings={strings} step={step} before={steps[at - 1]} />
    </FigureLayout>
  );
}
