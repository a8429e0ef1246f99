import type { FigureEvent as Event, FigureWatcher as Watcher } from "../figure";
import type { StoreState } from "../observe";

export type {
  FigureCall as Call,
  FigureEvent as Event,
  FigureStep as Step,
  FigureWatcher as Watcher,
} from "../figure";
export type { StoreState } from "../observe";
export type EventId = Event["id"];
export type StoreRecord = NonNullable<StoreState["records"]>[number];

/** Somebody who watches, as the picture shows them. */
export interface Pointer {
  readonly name: string;
  /** The first revision that they have not been told of. */
  readonly next: number;
  /** In words: what they were told, or what waits for them. */
  readonly note: string;
  readonly tone: "calm" | "behind" | "ended";
}

/** What the figure says besides the picture, in one language. */
export interface Strings {
  readonly events: Readonly<Record<EventId, (event: Event) => string>>;
  readonly step: (step: number, of: number, revision: number) => string;
  readonly back: string;
  readonly next: string;
  readonly restart: string;
  readonly begin: string;
  readonly more: string;
  readonly yourTurn: string;
  readonly write: string;
  readonly both: string;
  readonly lookAt: string;
  readonly revision: (revision: number, now: boolean) => string;
  readonly nothing: string;
  readonly columns: {
    readonly key: string;
    readonly value: string;
    readonly created: string;
    readonly modified: string;
    readonly version: string;
  };
  readonly swap: (modRevision: number) => string;
  readonly swapOf: (key: string, modRevision: number) => string;
  readonly fromHere: string;
  readonly compact: string;
  readonly watch: string;
  readonly watcher: (number: number, from: number) => string;
  readonly told: (watcher: Watcher) => string;
}
