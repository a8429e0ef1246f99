/** A tour is a scene that follows the scrolled text. Each of its steps has a section, and may have a run in which it fails. */
import type { PlaceState, SceneDefinition, StepEvents } from "./scene";
import type { SceneScript } from "./scene-script";
import type { WrittenText } from "./text";

/** One picture of a tour, with its words. */
export interface TourMoment extends Omit<StepEvents, "cut"> {
  readonly say: WrittenText;
  /** A place that is left out keeps its state. */
  readonly places: Readonly<Record<string, PlaceState>>;
  readonly details?: readonly WrittenText[] | undefined;
  /** Commands, each after `$ `, and their output. */
  readonly transcript?: string | undefined;
}

/** The end of a run in which something was broken. */
export interface TourFailure extends TourMoment {
  /** The fault, in the imperative: "Stop the scheduler". */
  readonly action: WrittenText;
  /** The id of the first step that did not happen in this run. */
  readonly stopsAt: string | undefined;
}

export interface TourStep extends TourMoment {
  /** The id of the heading that describes it. */
  readonly id: string;
  /** A name of one or two words. */
  readonly label: WrittenText;
  readonly failure?: TourFailure | undefined;
}

/** The default export of a tour's file. */
export interface Tour extends Omit<SceneDefinition, "controls" | "run"> {
  /** The files that the run uses. A code block of the text with such a title must have the same content. */
  readonly files?: Readonly<Record<string, string>>;
  /** It runs at build time. It gets the built `ClusterBundle`. */
  readonly run: (bundle: unknown) => Promise<readonly TourStep[]>;
}

/** A tour with the result of its run, as plain data. */
export type RecordedTour = Omit<Tour, "run"> & { readonly steps: readonly TourStep[] };

/** The picture beside the text. The scene's first run has a frame for each step, and its second has the failures. */
export interface TourScript<T = string> {
  readonly scene: SceneScript<T>;
  readonly steps: readonly {
    readonly id: string;
    readonly label: T;
    /** The index of its frame among the failures. */
    readonly failure?: number;
  }[];
}

/** The result of a step or a failure, which the page prints in the text. */
export interface TourRecord<T = string> {
  readonly say: T;
  readonly details: readonly T[];
  readonly time?: number | undefined;
  readonly transcript?: string | undefined;
  /** Only a failure has it. */
  readonly action?: T;
}
