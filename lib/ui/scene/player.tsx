"use client";

import { useEffect, useRef, useState } from "react";
import type { Frame, SceneScript } from "@/lib/contract/scene-script";
import { moveTime, prefersStillness, travelTime } from "./animate";
import { MovingPicture } from "./moving-picture";
import { textWidth } from "./picture";
import {
  framesAt,
  previewOf,
  SceneView,
  startOf,
  type Position,
  type SceneStrings,
} from "./scene-view";

export interface PlayerProps {
  readonly script: SceneScript;
  readonly strings: SceneStrings;
}

/** How long a repair shows its first frame, in ms. The reader has read that caption in the failure. */
const recapTime = 2000;

/** Plays a scene. Until the reader takes over, it plays once in the middle of the window, and shows its end elsewhere. */
export function Player({ script, strings }: PlayerProps) {
  const root = useRef<HTMLDivElement>(null);
  const hasReaderActed = useRef(false);
  const [position, setPosition] = useState<Position & { forward?: boolean }>(previewOf(script));
  const frames = framesAt(script, position);
  const frame = frames[position.step]!;
  const playing = position.playing && position.step < frames.length - 1;
  const isRecap = position.step > 0 && position.step === startOf(script, position.chosen).step;
  const duration = isRecap && !position.forward ? recapTime : durationOf(frame);

  useEffect(() => {
    if (!root.current || prefersStillness()) return;
    const middleObserver = new IntersectionObserver(
      (entries) => {
        const inView = entries.at(-1)?.isIntersecting ?? false;
        if (hasReaderActed.current) return;

        setPosition((current) => {
          if (inView) return current.isPreview ? { ...startOf(script), playing: true } : current;
          return current.step < framesAt(script, current).length - 1 ? previewOf(script) : current;
        });
      },
      { rootMargin: "-40% 0px -45%" },
    );
    middleObserver.observe(root.current);
    return () => middleObserver.disconnect();
  }, [script]);

  useEffect(() => {
    if (!playing) return;
    const advance = () =>
      setPosition((current) => ({ ...current, step: current.step + 1, forward: true }));
    const timer = setTimeout(advance, duration);
    return () => clearTimeout(timer);
  }, [playing, frame, duration]);

  const change = (to: Position) => {
    hasReaderActed.current = true;
    const sameRun = to.chosen === position.chosen;

    // Choosing an option starts its run, except for a reader who has asked for less motion.
    if (!sameRun && prefersStillness()) return setPosition(previewOf(script, to.chosen));

    const forward = to.step === position.step ? position.forward : to.step > position.step;
    setPosition({ ...to, forward: sameRun && forward });
  };

  return (
    <div ref={root} data-playing={playing}>
      <SceneView
        script={script}
        strings={strings}
        position={{ ...position, playing }}
        onChange={change}
      >
        <MovingPicture
          script={script}
          frame={frame}
          previous={position.forward ? frames[position.step - 1] : undefined}
        />
      </SceneView>
    </div>
  );
}

/** A step lasts long enough to watch its movement and read its caption, in ms. */
function durationOf({ say, send }: Frame): number {
  return (send?.length ? travelTime : 0) + moveTime + Math.max(1000, textWidth(say) * 35);
}
