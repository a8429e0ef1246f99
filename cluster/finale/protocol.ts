/** The requests that the finale's page sends to its worker, and the worker's responses. */
import type { FinaleId } from "@/lib/contract/finale";
import type { StepEvents } from "@/lib/contract/scene";
import type { Text } from "@/lib/contract/text";
import type { Replacements } from "@/cluster/live/linker/link";
import type { FullState } from "@/cluster/tours/apply/picture";

export interface ChapterChoice {
  readonly chapter: string;
  /** After the first chapter, the id of one of its question's victims. */
  readonly victim?: string | undefined;
}

export interface FinaleRequest extends ChapterChoice {
  readonly finale: FinaleId;
  /** The student's modules, compiled with `rounds: 0`. Only the first request has them. */
  readonly own?: Replacements | undefined;
}

export interface CodeFile {
  readonly lab: string;
  readonly file: string;
}

/** A line of a student's file. */
export interface CodeLine extends CodeFile {
  readonly line: number;
}

/** A student's file, with a line if we know it and the student wrote it. */
export interface CodePlace extends CodeFile {
  readonly line?: number;
}

export interface Decision {
  readonly lab: string;
  readonly file: string;
  /** The function that made the decision. */
  readonly call: string;
  /** Whether the file is the student's. */
  readonly isOwn: boolean;
  /** The function's line. It is set only if the student has written a function of that name. */
  readonly line?: number | undefined;
  /** Backticks mark code. */
  readonly text: Text;
  readonly isYes?: boolean | undefined;
  /** The rule that the decision breaks, if it breaks one. */
  readonly violation?: Text | undefined;
}

export interface ConsoleLine {
  readonly text: string;
  readonly process: string;
  /** This is undefined if the browser's stack traces name no file. */
  readonly at: CodeLine | undefined;
  /** How often it was logged in a row. */
  readonly count: number;
}

export interface ConsoleOutput {
  readonly lines: readonly ConsoleLine[];
  /** How many earlier lines are left out. */
  readonly omitted: number;
}

/** A moment at which the picture stops. */
export interface Stop extends Pick<StepEvents, "send"> {
  /** The part that acts. The title then continues a sentence that begins with the part's name. */
  readonly part?: string | undefined;
  readonly title: Text;
  readonly say: Text;
  /** The highlighted place. */
  readonly place: string;
  readonly places: Readonly<Partial<Record<string, FullState>>>;
  /** The places that can't reach the API server. */
  readonly cutOff?: readonly string[];
  /** Virtual ms since the chapter began. */
  readonly time: number;
  readonly decisions: readonly Decision[];
  /** Commands, each after `$ `, and their output. */
  readonly transcript?: string | undefined;
  /** The console output of the student's code since the previous stop. */
  readonly console?: ConsoleOutput | undefined;
}

export interface Choice {
  readonly id: string;
  /** Backticks mark code. */
  readonly label: Text;
}

export interface Victim extends Choice {
  /** The label of the button that starts the chapter. */
  readonly action: Text;
  /** The ids of the picture's items that it hits. */
  readonly marks?: readonly string[];
}

/** The choice and the prediction that the student makes before a chapter. */
export interface Question extends Pick<Stop, "say" | "place" | "places"> {
  /** With only one, there is no choice. */
  readonly victims: readonly Victim[];
  readonly ask: Text;
  readonly answers: readonly Choice[];
}

/** By id, the chapters that can be played now. */
export type Questions = Readonly<Partial<Record<string, Question>>>;

/** A run's real result, by which a prediction is judged. */
export interface FinaleResult {
  /** The id of one of the question's answers. */
  readonly answer: string;
  readonly reason: Text;
}

/** Why a chapter did not reach its end. */
export type Problem =
  | { readonly kind: "threw"; readonly at: CodePlace; readonly message: string }
  | { readonly kind: "looped"; readonly at: CodePlace }
  /** The chapter also fails if this file is the student's only code. A correct call may wait too, so it has no line. */
  | { readonly kind: "waiting"; readonly at: CodeFile }
  /** The chapter also fails if this lab's files are the student's only code. */
  | { readonly kind: "wrong"; readonly lab: string }
  | { readonly kind: "unknown"; readonly message?: string | undefined };

export interface Chapter {
  /** With a problem, the last stop says what did not happen. */
  readonly stops: readonly Stop[];
  readonly problem?: Problem | undefined;
  /** Each chapter but the first has one, unless the run ended too early. */
  readonly outcome?: FinaleResult | undefined;
  /** The questions for the cluster as this chapter leaves it. After a problem, there are none. */
  readonly questions?: Questions | undefined;
}
