import type { StoryEvent } from "@/lib/sim/story";
import type { TraceEvent } from "@/lib/sim/trace";
import type { Text } from "./text";

/** A check can name at most this many events. */
export const maxStoryLines = 10;
/** The limit on a line's text, and on the name of its process, in characters. */
export const maxLineLength = 300;

/** An event that a failed check is about, as a report has it. */
export interface NamedEvent extends StoryEvent {
  readonly text?: Text;
}

/** Whether an event is a test's own assertion, which failed while the simulation was running. */
export function isFailedCheck({ kind, detail }: TraceEvent): boolean {
  const name = (detail as { readonly name?: unknown } | null)?.name;
  return kind === "error" && (name === "AssertionFailed" || name === "AssertionError");
}
