import type { KeyboardEvent } from "react";
import { isComposing } from "@/lib/ui/primitives/composing";
import { shortcutKey } from "@/lib/ui/primitives/shortcut-key";
import { causesOf, effectsOf } from "./model/causes";
import type { TraceModel } from "./model/trace-model";
import type { Player } from "./use-player";
import type { RunView } from "./use-run-view";
import type { Zoom } from "./zoom";

/** Returns the key handler for the lanes. The handler returns whether it used the key. */
export function keysOf(
  model: TraceModel,
  run: RunView,
  player: Player,
  zoom: Zoom,
  focus: number | undefined,
): (event: KeyboardEvent) => boolean {
  const { at, moveTo, step, selection } = run;
  const lane = model.lane[at] ?? 0;
  const moveIfDefined = (index: number | undefined) => {
    if (index !== undefined) moveTo(index);
  };

  /** Moves to the nearest event, by index, of the next lane in that direction that has events. */
  const moveToAdjacentLane = (by: number) => {
    for (let next = lane + by; next >= 0 && next < model.lanes.length; next += by) {
      const eventsInLane = selection.list.filter((index) => model.lane[index] === next);
      if (eventsInLane.length > 0) {
        return moveTo(
          eventsInLane.reduce((best, index) =>
            Math.abs(index - at) < Math.abs(best - at) ? index : best,
          ),
        );
      }
    }
  };

  const actions: Readonly<Record<string, () => void>> = {
    ArrowLeft: () => step(-1),
    ArrowRight: () => step(1),
    "Shift ArrowLeft": () => step(-1, lane),
    "Shift ArrowRight": () => step(1, lane),
    ArrowUp: () => moveToAdjacentLane(-1),
    ArrowDown: () => moveToAdjacentLane(1),
    PageUp: () => step(-20),
    PageDown: () => step(20),
    Home: () => moveIfDefined(selection.list[0]),
    End: () => moveIfDefined(selection.list.at(-1)),
    f: () => moveIfDefined(focus),
    c: () => moveIfDefined(causesOf(model, at, 1)[0]),
    e: () => moveIfDefined(effectsOf(model, at, 1)[0]),
    p: () => run.setPinned(run.pinned === at ? undefined : at),
    "+": zoom.in,
    "=": zoom.in,
    "-": zoom.out,
    "0": zoom.fit,
  };

  return (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey || isComposing(event)) return false;
    if (event.key === " ") {
      player.toggle();
      return true;
    }
    const key = shortcutKey(event);
    const name = event.shiftKey && key.startsWith("Arrow") ? `Shift ${key}` : key;
    const action = actions[name];
    if (action === undefined) return false;
    player.stop();
    action();
    return true;
  };
}
