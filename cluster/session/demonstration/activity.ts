/** The data that a demonstration shows about one file of a lab. */
import type { Text } from "@/lib/contract/text";
import type { Drawing, PictureName } from "./picture";

export interface ObservedFile {
  readonly lab: string;
  /** A lab that provides no part has no file. */
  readonly file?: string | undefined;
}

/** Repetitions of an entry are counted instead of listed. */
export interface Entry {
  readonly id: number;
  /** The virtual time of the first occurrence, in ms. */
  readonly time: number;
  /** This is undefined once a second process has repeated the entry. */
  readonly process: string | undefined;
  readonly count: number;
}

export interface Decision extends Entry {
  /** The function that made the decision. */
  readonly call: string;
  /** Backticks mark code. */
  readonly text: Text;
  /** This is set if the decision answers a yes-or-no question. */
  readonly isYes?: boolean | undefined;
  /** The rule that the decision breaks, if it breaks one. */
  readonly violation?: Text | undefined;
  /** The commands since the previous decision that may have led to this one. */
  readonly commands: readonly string[];
  /** The cluster right after the first occurrence, if the probe has a picture. */
  readonly drawing?: Drawing | undefined;
}

export interface OwnLogLine extends Entry {
  readonly text: string;
  /** The file and line that logged it, if the browser's stack traces name them. */
  readonly place: string | undefined;
}

export interface ObjectRow {
  readonly name: string;
  readonly cells: readonly string[];
  readonly isDeleted?: boolean;
}

export interface ObjectTable {
  readonly kind: string;
  readonly columns: readonly string[];
  readonly rows: readonly ObjectRow[];
  /** How many more objects there are. */
  readonly omitted: number;
}

export interface Activity {
  readonly objects: readonly ObjectTable[];
  readonly decisions: readonly Decision[];
  readonly lines: readonly OwnLogLine[];
  readonly picture?: PictureName | undefined;
}
