"use client";
import { useCallback, useEffect, useRef, useState } from "react";
import { bisectLeft } from "d3-array";
import { lastAtMost } from "./model/search";
import type { TraceModel } from "./model/trace-model";
import type { RunView } from "./use-run-view";

/** How fast a run is played: so many events, or so many virtual milliseconds, a second. */
export interface PlaybackSpeed {
  readonly by: "events" | "time";
  readonly rate: number;
}

export const paces: readonly PlaybackSpeed[] = [
  ...[1, 3, 10, 50].map((rate) => ({ by: "events", rate }) as const),
  ...[1, 10, 100, 1000].map((rate) => ({ by: "time", rate }) as const),
];

export interface Player {
  readonly playing: boolean;
  readonly toggle: () => void;
  readonly stop: () => void;
  readonly pace: PlaybackSpeed;
  readonly setPace: (pace: PlaybackSpeed) => void;
}

/**
 * Plays a run from where the reader is to its `end` (a virtual time), and stops there. If the reader
 * is already at the end, playing starts from the beginning.
 */
export function usePlayer(
  model: TraceModel,
  run: RunView,
  initialPace: PlaybackSpeed,
  end = model.end,
): Player {
  const [playing, setPlaying] = useState(false);
  const [pace, setPace] = useState<PlaybackSpeed>(initialPace);
  // Frames read the latest render's run from here, so that the loop need not restart.
  const latest = useRef(run);
  useEffect(() => {
    latest.current = run;
  });

  useEffect(() => {
    if (!playing) return;

    let frame = 0;
    let lastFrameTime: number | undefined;
    let clock = latest.current.time;
    let eventsDue = 0;

    const tick = (now: number) => {
      const {
        at,
        moveTo,
        selection: { list },
      } = latest.current;

      const elapsedSeconds =
        lastFrameTime === undefined ? 0 : Math.min(200, now - lastFrameTime) / 1000;
      lastFrameTime = now;
      const last = list.at(-1) ?? -1;

      if (pace.by === "events") {
        eventsDue += elapsedSeconds * pace.rate;
        if (eventsDue >= 1) {
          const next = Math.min(
            bisectLeft(list, at + 1) + Math.floor(eventsDue) - 1,
            list.length - 1,
          );
          eventsDue %= 1;
          if (list[next] !== undefined) moveTo(list[next]);
        }
      } else {
        clock = Math.min(clock + elapsedSeconds * pace.rate, end);
        const reached = list[lastAtMost(list, lastAtMost(model.time, clock))];
        moveTo(Math.max(at, reached ?? at), clock);
      }

      if (at >= last && (pace.by === "events" || clock >= end)) return setPlaying(false);
      frame = requestAnimationFrame(tick);
    };

    frame = requestAnimationFrame(tick);
    return () => cancelAnimationFrame(frame);
  }, [playing, pace, model, end]);

  const toggle = () => {
    if (
      !playing &&
      run.at >= (run.selection.list.at(-1) ?? 0) &&
      (pace.by === "events" || run.time >= end)
    )
      run.moveTo(run.selection.list[0] ?? 0);
    setPlaying(!playing);
  };

  const stop = useCallback(() => setPlaying(false), []);
  return { playing, toggle, stop, pace, setPace };
}

/** Returns the same run, with a `moveTo` that also stops the player. */
export function useStopping(run: RunView, { stop }: Player): RunView {
  const { moveTo } = run;
  const latestMoveTo = useRef(moveTo);
  useEffect(() => {
    latestMoveTo.current = moveTo;
  });
  // The function keeps its identity, so that memoized parts beside the lanes don't render again.
  const stopAndMoveTo = useCallback(
    (index: number) => {
      stop();
      latestMoveTo.current(index);
    },
    [stop],
  );
  return { ...run, moveTo: stopAndMoveTo };
}
