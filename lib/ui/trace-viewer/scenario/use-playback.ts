"use client";
import { useState } from "react";
import type { TraceModel } from "../model/trace-model";
import { type Player, usePlayer } from "../use-player";
import type { RunView } from "../use-run-view";
import { compare, findStep, type Narration, type Position } from "./steps";
import { useStoryPlayer } from "./use-story-player";

interface PlaybackOptions {
  readonly narration: Narration;
  /** With the tools open, the reader follows the run's events and time instead of its steps. */
  readonly isOpen: boolean;
  readonly speed: number;
  readonly limit: number;
}

export interface Playback {
  /** Plays whichever the reader follows. */
  readonly player: Player;
  /** Whether the reader has played or stepped. */
  readonly isStarted: boolean;
  readonly canGoBack: boolean;
  readonly canGoForward: boolean;
  readonly move: (by: -1 | 1) => void;
}

/** What Play and the arrows do: they follow the story's steps, or else the run's own time and events. */
export function usePlayback(model: TraceModel, run: RunView, options: PlaybackOptions): Playback {
  const { narration, isOpen, speed, limit } = options;
  const { steps } = narration;
  const timePlayer = usePlayer(model, run, { by: "time", rate: speed }, limit);
  const storyPlayer = useStoryPlayer(model, run, steps, speed);
  const [isStarted, setStarted] = useState(false);

  const position: Position = { at: run.at, time: run.time };
  const previous = steps.findLast((step) => compare(step, position) < 0);
  const next = steps.find((step) => compare(step, position) > 0);
  const playing = timePlayer.playing || storyPlayer.playing;

  function stop(): void {
    timePlayer.stop();
    storyPlayer.stop();
  }

  function playStory(): void {
    // The opening picture is from the middle of the story, which is still to be told from its start.
    const isFromStart = !isStarted || next === undefined;
    if (isFromStart) run.moveTo(steps[0]!.at, steps[0]!.time);
    storyPlayer.playFrom(isFromStart ? 0 : findStep(narration, position));
  }

  function toggle(): void {
    setStarted(true);
    if (playing) stop();
    else if (narration.isWritten && !isOpen) playStory();
    else timePlayer.toggle();
  }

  function move(by: -1 | 1): void {
    stop();
    setStarted(true);
    const step = by < 0 ? previous : next;
    if (isOpen) run.step(by);
    else if (step !== undefined) run.moveTo(step.at, step.time);
  }

  return {
    player: { ...timePlayer, playing, toggle, stop },
    isStarted,
    canGoBack: isOpen || previous !== undefined,
    canGoForward: isOpen || next !== undefined,
    move,
  };
}
