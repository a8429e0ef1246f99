import { useEffect, useRef, useState } from "react";
import { MovingPicture } from "../scene/moving-picture";
import { followReader, type Reading } from "./follow-reader";
import { Stage, type TourProps } from "./stage";

/** Draws the step that is being read, or the failure that keeps the run from reaching it. */
export function MovingStage(props: TourProps) {
  const root = useRef<HTMLDivElement>(null);
  const [{ step, isOpen, isForward }, setReading] = useState({
    step: 0,
    isOpen: false,
    isForward: false,
  });

  useEffect(() => {
    const holder = root.current?.closest<HTMLElement>("[data-stage]");
    if (!holder) return;
    const update = (to: Reading) =>
      setReading((current) =>
        current.step === to.step && current.isOpen === to.isOpen
          ? current
          : { ...to, isForward: to.step >= current.step },
      );
    return followReader(holder, update);
  }, []);

  const { scene, steps } = props.script;
  const [normal, failures] = scene.runs.map(({ frames }) => frames);
  const failure = isOpen ? failures?.[steps[step]?.failure ?? -1] : undefined;
  return (
    <div ref={root}>
      <Stage {...props} step={step} isBroken={!!failure}>
        <MovingPicture
          script={scene}
          frame={failure ?? normal![step]!}
          previous={isForward && !failure ? normal![step - 1] : undefined}
        />
      </Stage>
    </div>
  );
}
