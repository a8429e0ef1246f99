import type { FigureEvent as Event } from "../figure";

export type { FigureCall as Call, FigureEvent as Event, FigureStep as Step } from "../figure";
export type EventId = Event["id"];

/** What stands in the picture, in one language. */
export interface PictureWords {
  readonly queue: string;
  readonly queueHint: string;
  readonly dirty: string;
  readonly dirtyHint: string;
  readonly processing: string;
  readonly processingHint: string;
  readonly waiting: string;
  readonly empty: string;
  readonly now: string;
  readonly worker: (number: number) => string;
  readonly states: { readonly idle: string; readonly waiting: string; readonly working: string };
}

/** Everything that the figure says, in one language. */
export interface Strings extends PictureWords {
  readonly events: Readonly<Record<EventId, (event: Event) => string>>;
  readonly step: (step: number, of: number, time: number) => string;
  readonly back: string;
  readonly next: string;
  readonly restart: string;
  readonly begin: string;
  readonly more: string;
  readonly yourTurn: string;
  readonly handlers: string;
  readonly time: string;
  readonly advance: string;
  readonly succeed: string;
  readonly fail: string;
}
