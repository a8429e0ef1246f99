/** A scene after it has run: plain frames, which the build writes and the page's player draws. `T` is the type of its texts. */
import type { Text } from "./text";

export const placeKinds = ["process", "store", "queue", "node", "set", "chart"] as const;
export type PlaceKind = (typeof placeKinds)[number];

export const tones = ["ok", "warn", "fail", "new", "faded"] as const;
export type Tone = (typeof tones)[number];

export interface ScriptItem<T = string> {
  /** Unique within its place. */
  readonly id: string;
  readonly label: T;
  readonly tone?: Tone;
  readonly from?: string;
  readonly value?: number;
}

export interface ScriptState<T = string> {
  readonly items: readonly ScriptItem<T>[];
  readonly note?: T;
  readonly tone?: Tone;
  readonly meter?: number;
}

export interface ScriptLink {
  readonly from: string;
  readonly to: string;
  readonly arrow: boolean;
}

export interface ScriptMessage<T = string> {
  readonly from: string;
  readonly to: string;
  readonly label: T;
  readonly tone?: Tone;
  readonly lost?: boolean;
}

export interface Frame<T = string> {
  readonly say: T;
  /** A place that is absent is empty. */
  readonly places: Readonly<Record<string, ScriptState<T>>>;
  readonly send?: readonly ScriptMessage<T>[];
  readonly cut?: readonly ScriptLink[];
  readonly time?: number;
}

export interface ScriptPlace<T = string> {
  readonly id: string;
  readonly kind: PlaceKind;
  readonly label: T;
  readonly slots?: number;
}

/** Rows of place ids, with "." for an empty cell. */
export type Grid = readonly (readonly string[])[];

export interface SceneScript<T = string> {
  readonly layout: Grid;
  readonly phone: Grid;
  readonly places: readonly ScriptPlace<T>[];
  readonly links: readonly ScriptLink[];
  readonly controls: readonly { readonly label: T; readonly options: readonly T[] }[];
  /** One run for each combination of options. `chosen` has the index of each control's option. */
  readonly runs: readonly {
    readonly chosen: readonly number[];
    readonly frames: readonly Frame<T>[];
    /** The step at which it begins, if the scene above has shown the steps up to this one. */
    readonly start?: number;
  }[];
}

/** Parses the JSON of a `SceneScript<Text>`, and keeps one language. */
export function scriptIn(json: string, language: keyof Text): SceneScript {
  return jsonIn(json, language) as SceneScript;
}

/** Parses JSON, and replaces each `Text` in it with one language. */
export function jsonIn(json: string, language: keyof Text): unknown {
  return JSON.parse(json, (_key, value: Partial<Text> | null) =>
    typeof value?.[language] === "string" ? value[language] : value,
  );
}
