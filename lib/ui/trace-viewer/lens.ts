import type { ComponentType } from "react";
import type { Locale } from "@/lib/i18n/locales";
import type { Fault, Json, Trace, TraceEvent } from "@/lib/sim";

/** A shaded stretch of one process's lane. Times are virtual milliseconds; `to` may be Infinity: until the end of the trace. */
export interface LaneSpan {
  readonly process: string;
  readonly from: number;
  readonly to: number;
  readonly label: string;
  readonly tone: "accent" | "calm" | "warn" | "muted";
}

/** A message on its way at some moment. */
export interface Flight {
  /** Id of the event of sending. */
  readonly send: number;
  readonly from: string;
  readonly to: string;
  readonly message: Json;
  readonly sentAt: number;
  /** When it arrives or is lost, in ms; Infinity if the trace does not say. */
  readonly arrivesAt: number;
  readonly lost: boolean;
}

/**
 * The state of a run at one moment. `time` is virtual and may lie between two events. `event` is
 * the latest by then.
 */
export interface Moment {
  readonly time: number;
  readonly event: TraceEvent | undefined;
  /** Each process's latest `state`. One that is down keeps the last that it had. */
  readonly states: ReadonlyMap<string, Json>;
  readonly down: ReadonlySet<string>;
  readonly paused: ReadonlySet<string>;
  /** Messages under way, the earliest sent first. */
  readonly flights: readonly Flight[];
  /** Faults in force, the earliest first. */
  readonly faults: readonly Fault[];
}

export interface PictureProps {
  readonly moment: Moment;
  /** The moment that is compared with: the pinned one, or the one before this event. Mark what differs. */
  readonly before: Moment | undefined;
  readonly locale: Locale;
}

export interface ScorePictureProps {
  /** The `picture` of one row of a score. */
  readonly data: Json;
  /** That row's name, in the reader's language. */
  readonly name: string;
  readonly locale: Locale;
}

/** How one lab's traces are read. Everything is optional; without it the viewer shows states and messages as the JSON they are. */
export interface TraceLens {
  /** Shaded stretches of lanes, e.g. "leader, term 3". Called once for a trace. */
  spans?(trace: Trace, locale: Locale): readonly LaneSpan[];
  /** What those stretches are, for the legend. */
  readonly spansLegend?: Readonly<Record<Locale, string>>;
  /** A short word on an arrow, e.g. "RequestVote 3". */
  message?(message: Json, locale: Locale): string;
  /** A message in a sentence, e.g. "a request for a vote in term 3". The default is the arrow's word. */
  messagePhrase?(message: Json, locale: Locale): string | undefined;
  /**
   * A process's new state as a sentence without its full stop. Where it is undefined, the state's
   * fields are listed.
   */
  state?(
    process: string,
    state: Json,
    before: Json | undefined,
    locale: Locale,
  ): string | undefined;
  /** The fields to list for a process's state, where the state itself is too deep or says too much. */
  fields?(process: string, state: Json): Json;
  /** A note of the test in the reader's language. The default is its text in the trace. */
  note?(text: string, locale: Locale): string | undefined;
  /** What broke an invariant, in the reader's language, from the invariant's message. */
  violation?(rule: string, message: string, locale: Locale): string;
  /**
   * Whether the run went wrong at this event. The first such event is blamed, and none is if there
   * is none. Asked only where no invariant broke and nothing threw.
   */
  isMistake?(event: TraceEvent, trace: Trace): boolean;
  /** What processes, invariants and the fields of states, at any depth, are called in a language other than the trace's. */
  readonly translations?: Partial<Record<Locale, Readonly<Record<string, string>>>>;
  /** The lab's own picture of one moment, shown beside the lanes. It leaves out whatever the moment has no state for. */
  readonly Picture?: ComponentType<PictureProps>;
  /** The picture fits a narrow column, so a failed test shows it there instead of the lanes. */
  readonly inlinePicture?: boolean;
  /** That picture shows how the run ended, not the event that `isMistake` found: for failure messages that describe the end. */
  readonly pictureAtEnd?: boolean;
  /** The picture below the score of the lab's open problem. */
  readonly ScorePicture?: ComponentType<ScorePictureProps>;
}
