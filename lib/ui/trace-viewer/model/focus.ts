import { isFailedCheck } from "@/lib/contract/story";
import type { Trace } from "@/lib/sim";
import type { TraceLens } from "../lens";

export interface Focus {
  /** Index of the event to open on. */
  readonly focus: number | undefined;
  /** Nothing is known to be wrong there: it is only where the run ended. */
  readonly focusIsEnd: boolean;
}

/** Where a run opens: at the event that the report names, or, if that is merely the last one, where the lens finds the mistake. */
export function focusOf(trace: Trace, reported: number | undefined, lens?: TraceLens): Focus {
  const event = trace.events[reported ?? -1];
  const isWrong = event?.kind === "violation" || event?.kind === "error";
  // A test's own check may be about any earlier event.
  const isEnd = isWrong ? isFailedCheck(event) : reported === trace.events.length - 1;
  const found = isEnd ? findMistake(trace, lens) : undefined;
  return { focus: found ?? reported, focusIsEnd: isEnd && found === undefined };
}

/** A lens reads data from a student's code, so it may throw. */
function findMistake(trace: Trace, lens: TraceLens | undefined): number | undefined {
  try {
    const index = trace.events.findIndex((event) => lens?.isMistake?.(event, trace));
    return index < 0 ? undefined : index;
  } catch {
    return undefined;
  }
}
