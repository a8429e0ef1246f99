import type { TraceEvent } from "./trace";

/**
 * One line of a failure's story. An event of the trace is such a line, and so is a copy of it with
 * a `text`. Something that the trace does not record has no `id`, and needs a `text`.
 */
export interface StoryEvent {
  readonly id?: number;
  /** Virtual time in milliseconds. */
  readonly time: number;
  /** The lane in which it is drawn. */
  readonly process: string;
  /** What happened, as a sentence without its full stop. The default is the viewer's sentence. */
  readonly text?: string | { readonly en: string; readonly zh: string };
}

/** Picks the events that a failure is about, in the order in which to tell them. It may leave gaps. */
export type Narrator = (events: readonly TraceEvent[]) => readonly (StoryEvent | undefined)[];
