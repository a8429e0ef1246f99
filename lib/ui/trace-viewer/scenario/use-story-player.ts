"use client";
import { useEffect, useEffectEvent, useState } from "react";
import type { TraceModel } from "../model/trace-model";
import type { RunView } from "../use-run-view";
import { compare, type Position, positionAt, type Step } from "./steps";

/** The way from one step to the next takes this long at least and at most, in ms. */
const shortestTravel = 500;
const longestTravel = 2_000;

export interface StoryPlayer {
  readonly playing: boolean;
  /** Plays from the step with this index to the last one. */
  readonly playFrom: (index: number) => void;
  readonly stop: () => void;
}

/**
 * Plays a story step by step. The run moves on to a step at `speed` virtual ms a second, and then
 * stands still for long enough to read its sentence.
 */
export function useStoryPlayer(
  model: TraceModel,
  run: RunView,
  steps: readonly Step[],
  speed: number,
): StoryPlayer {
  const [target, setTarget] = useState<number>();
  const getPosition = useEffectEvent((): Position => ({ at: run.at, time: run.time }));
  const moveTo = useEffectEvent(({ at, time }: Position) => run.moveTo(at, time));

  useEffect(() => {
    if (target === undefined) return;
    const step = steps[target];
    if (step === undefined) return;

    const from = getPosition();
    const travel = measureTravel(from, step, speed);
    const isLast = target === steps.length - 1;
    const duration = travel + (isLast ? 0 : measureReading(step.text));
    let elapsed = 0;
    let lastFrameTime: number | undefined;
    let hasArrived = false;

    const tick = (now: number) => {
      // A tab in the background gets no frames, and must not skip ahead when it returns.
      elapsed += Math.min(200, now - (lastFrameTime ?? now));
      lastFrameTime = now;

      if (elapsed < travel) {
        moveTo(positionAt(model, from.time + ((step.time - from.time) * elapsed) / travel));
      } else if (!hasArrived) {
        hasArrived = true;
        moveTo(step);
      }

      if (elapsed < duration) frame = requestAnimationFrame(tick);
      else setTarget(isLast ? undefined : target + 1);
    };
    let frame = requestAnimationFrame(tick);
    return () => cancelAnimationFrame(frame);
  }, [model, steps, speed, target]);

  return { playing: target !== undefined, playFrom: setTarget, stop: () => setTarget(undefined) };
}

function measureTravel(from: Position, to: Position, speed: number): number {
  const isAhead = compare(from, to) < 0 && from.time < to.time;
  if (!isAhead || matchMedia("(prefers-reduced-motion: reduce)").matches) return 0;

  const atSpeed = (1_000 * (to.time - from.time)) / speed;
  return Math.max(shortestTravel, Math.min(atSpeed, longestTravel));
}

/** A Chinese character takes about as long to read as three letters. */
function measureReading(text: string): number {
  const chineseCharacters = text.match(/\p{sc=Han}/gu)?.length ?? 0;
  return 1_000 + 30 * (text.length + 2 * chineseCharacters);
}
