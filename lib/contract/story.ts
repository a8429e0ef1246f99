import type { StoryEvent } from "@/lib/sim/story";
import type { Text } from "./text";

/** A story has at most this many lines. */
export const maxStoryLines = 10;
/** The limit on a line's text, and on the name of its process, in characters. */
export const maxLineLength = 300;

/** An event that a failed check is about, as a report has it. */
export interface NamedEvent extends StoryEvent {
  readonly text?: Text;
}
