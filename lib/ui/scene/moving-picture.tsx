import { useEffect, useLayoutEffect, useRef, useState } from "react";
import type { Frame, SceneScript } from "@/lib/contract/scene-script";
import { animateItems, prefersStillness, travelTime } from "./animate";
import { Lines } from "./lines";
import { measureSpots, type Spots } from "./measure";
import { movesBetween } from "./moves";
import { Picture } from "./picture";

export interface MovingPictureProps {
  readonly script: SceneScript;
  readonly frame: Frame;
  /** The frame whose places are shown while this frame's messages travel. It is absent unless the reader has stepped forward. */
  readonly previous: Frame | undefined;
}

/** A scene's picture in the browser. When the frame changes, its messages travel, and then its items move. */
export function MovingPicture({ script, frame, previous }: MovingPictureProps) {
  const picture = useRef<HTMLDivElement>(null);
  const [spots, setSpots] = useState<Spots>();
  const [arrived, setArrived] = useState<Frame>();
  const traveling = !!previous && !!frame.send?.length && arrived !== frame && !prefersStillness();
  const shown = traveling ? previous : frame;
  const drawn = useRef<{ frame: Frame; spots: Spots }>(undefined);

  useEffect(() => {
    const timer = setTimeout(() => setArrived(frame), travelTime);
    return () => {
      clearTimeout(timer);
      setArrived(undefined);
    };
  }, [frame]);

  useLayoutEffect(() => {
    const element = picture.current;
    if (!element) return;
    const measure = () => {
      drawn.current = { frame: shown, spots: measureSpots(element) };
      setSpots(drawn.current.spots);
      return drawn.current.spots;
    };
    const before = drawn.current;
    const newSpots = measure();
    if (before && before.frame !== shown && !prefersStillness())
      animateItems(element, movesBetween(before.frame, shown), before.spots, newSpots);
    const resizing = new ResizeObserver(measure);
    resizing.observe(element);
    return () => resizing.disconnect();
  }, [shown]);

  const key = script.runs.flatMap(({ frames }) => frames).indexOf(frame);
  return (
    <Picture ref={picture} script={script} frame={shown}>
      {spots && (
        <Lines key={key} script={script} frame={frame} spots={spots} traveling={traveling} />
      )}
    </Picture>
  );
}
