import { useEffect, useState } from "react";
import type { Decision } from "@/cluster/session/demonstration/activity";
import { prefersStillness } from "@/lib/ui/scene/animate";

/** How long the picture stays at a decision, in ms. */
const stepTime = 2_200;

export interface Playback {
  /** The id of the decision that the picture shows. It is undefined while it shows the present. */
  readonly shownId: number | undefined;
  readonly isPlaying: boolean;
  /** Stops at a decision. */
  readonly show: (id: number) => void;
  /** Continues, or begins again if the picture shows the present. */
  readonly play: () => void;
}

/**
 * A script runs faster than anyone can watch, so the picture goes through its decisions afterward,
 * and then shows the present. For a reader who has asked for less motion, it doesn't start by itself.
 */
export function usePlayback(decisions: readonly Decision[]): Playback {
  const [{ lastId, isAtDecision, advances }, setPosition] = useState(() => ({
    lastId: -1,
    isAtDecision: false,
    advances: !prefersStillness(),
  }));
  const nextId = decisions.find(({ id, drawing }) => drawing && id > lastId)?.id;
  if (advances && !isAtDecision && nextId !== undefined)
    setPosition({ lastId: nextId, isAtDecision: true, advances });

  useEffect(() => {
    if (!advances || !isAtDecision) return;
    const timer = setTimeout(
      () => setPosition({ lastId, isAtDecision: false, advances }),
      stepTime,
    );
    return () => clearTimeout(timer);
  }, [lastId, isAtDecision, advances]);

  return {
    shownId: isAtDecision ? lastId : undefined,
    isPlaying: advances && isAtDecision,
    show: (id) => setPosition({ lastId: id, isAtDecision: true, advances: false }),
    play: () =>
      setPosition({ lastId: isAtDecision ? lastId : -1, isAtDecision: false, advances: true }),
  };
}
