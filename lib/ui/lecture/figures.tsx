"use client";
/** A scene and a tour's picture, which wait for the lecturer. */

import { use, useEffect, useRef, useState, type ReactNode } from "react";
import { MovingPicture } from "../scene/moving-picture";
import type { PlayerProps } from "../scene/player";
import { framesAt, SceneView, startOf, type Position } from "../scene/scene-view";
import { Stage, type TourProps } from "../tour/stage";
import { VisitContext } from "./screen";

/** The clicker runs a scene once for each option of its first control, if there are this few. */
const mostOptions = 3;

/** A scene that is at its start on each visit, or at its last step for a lecturer who steps back. */
export function SteppedScene(props: PlayerProps) {
  const visit = use(VisitContext);
  return visit && <SceneSteps {...props} startsAtEnd={visit.isFromBehind} />;
}

function SceneSteps({ script, strings, startsAtEnd }: PlayerProps & { startsAtEnd: boolean }) {
  const options = script.controls[0]?.options.length ?? 0;
  const runs = options <= mostOptions ? options : 0;
  const endOf = (run: Position): Position => ({ ...run, step: framesAt(script, run).length - 1 });
  const runOf = (from: Position, option: number): Position | undefined =>
    option >= 0 && option < runs ? startOf(script, from.chosen.with(0, option)) : undefined;

  const [position, setPosition] = useState<Position & { isForward?: boolean }>(() => {
    const start = startOf(script);
    return startsAtEnd ? endOf(runOf(start, runs - 1) ?? start) : start;
  });
  const { step, chosen } = position;
  const frames = framesAt(script, position);
  const earlierRun = runOf(position, chosen[0]! - 1);
  const targets = {
    next: frames[step + 1] ? { ...position, step: step + 1 } : runOf(position, chosen[0]! + 1),
    back: step > 0 ? { ...position, step: step - 1 } : earlierRun && endOf(earlierRun),
  };
  const change = (to: Position) =>
    setPosition({ ...to, playing: false, isForward: to.chosen === chosen && to.step > step });

  return (
    <>
      <SceneView script={script} strings={strings} position={position} onChange={change} waits>
        <MovingPicture
          script={script}
          frame={frames[step]!}
          previous={position.isForward ? frames[step - 1] : undefined}
        />
      </SceneView>
      {Object.entries(targets).map(([direction, to]) => (
        <button
          key={direction}
          type="button"
          hidden
          data-go={direction}
          aria-disabled={!to}
          onClick={to && (() => change(to))}
        />
      ))}
    </>
  );
}

interface TourStepProps extends TourProps {
  readonly step: number;
  /** The step's record, or the switch that makes it fail. */
  readonly children: ReactNode;
}

/** One step of a tour, beside its picture. The picture shows the failure while the switch is on. */
export function TourStep({ step, children, ...tour }: TourStepProps) {
  const visit = use(VisitContext);
  const text = useRef<HTMLDivElement>(null);
  const [isOn, setOn] = useState(false);
  useEffect(() => {
    const fault = text.current?.querySelector<HTMLDetailsElement>("[data-break]");
    const toggled = () => setOn(!!fault?.open);
    fault?.addEventListener("toggle", toggled);
    return () => fault?.removeEventListener("toggle", toggled);
  }, []);

  const { scene, steps } = tour.script;
  const [normal, failures] = scene.runs.map(({ frames }) => frames);
  const failure = isOn ? failures?.[steps[step]?.failure ?? -1] : undefined;
  return (
    <div className="lecture-tour-step">
      <Stage {...tour} step={step} isBroken={!!failure}>
        {visit && (
          <MovingPicture script={scene} frame={failure ?? normal![step]!} previous={undefined} />
        )}
      </Stage>
      <div ref={text}>{children}</div>
    </div>
  );
}
