import type { NamedEvent } from "@/lib/contract/story";
import type { Trace, TraceKind } from "@/lib/sim";
import type { TraceLens } from "../lens";
import { focusOf } from "../model/focus";

/** A run of up to this many events can be read whole. */
const maxShortRun = 30;

const faultKinds: ReadonlySet<TraceKind> = new Set(["fault", "crash", "pause"]);

export interface ShownRun {
  readonly trace: Trace;
  /** Index of the event that the report names. */
  readonly focus?: number | undefined;
  readonly story?: readonly NamedEvent[] | undefined;
  readonly lens?: TraceLens | undefined;
}

/** Whether a failure opens on a story. */
export function hasStory(run: ShownRun): boolean {
  const { events } = run.trace;
  if (run.story?.length) return true;
  if (events.length <= maxShortRun) return false;
  if (events.some(({ kind }) => faultKinds.has(kind) || kind === "violation")) return true;

  // Without messages or sentences for its states, a run is only a list of the test's calls.
  if (!run.lens?.state && !events.some(({ kind }) => kind === "send")) return false;
  // If only the result is wrong, the lab's own picture of that result says more.
  return !run.lens?.inlinePicture || findFailingEvent(run) !== undefined;
}

/** Index of the event at which the run went wrong. Undefined if only its result was wrong. */
export function findFailingEvent({ trace, focus: reported, lens }: ShownRun): number | undefined {
  const { focus } = focusOf(trace, reported, lens);
  // A lens that finds no mistake may return the last event.
  return focusOf(trace, focus).focusIsEnd ? undefined : focus;
}
