/** The requests that the finale's page sends to its worker, and the worker's responses. */
import type { StepEvents } from "@/lib/contract/scene";
import type { Text } from "@/lib/contract/text";
import type { Replacements } from "@/cluster/live/linker/link";
import type { FullState } from "@/cluster/tours/apply/picture";
import type { PlaceId } from "@/cluster/tours/apply/setting";
import type { PartId } from "./parts";

/** The first chapter boots the cluster. The others are faults, which can follow it in any order. */
export const chapterIds = ["apply", "leader", "watch", "reconcile"] as const;
export type ChapterId = (typeof chapterIds)[number];

export interface FinaleRequest {
  readonly chapter: ChapterId;
  /** The student's modules, compiled with `rounds: 0`. Only the first request has them. */
  readonly own?: Replacements | undefined;
}

/** A line of a student's file. */
export interface CodeLine {
  readonly lab: string;
  readonly file: string;
  readonly line: number;
}

export interface Decision {
  readonly lab: string;
  readonly file: string;
  /** The function that made the decision. */
  readonly call: string;
  /** The function's line. It is set only if the file is the student's. */
  readonly line?: number | undefined;
  /** Backticks mark code. */
  readonly text: Text;
  readonly isYes?: boolean | undefined;
}

/** A moment at which the picture stops. */
export interface Stop extends Pick<StepEvents, "send"> {
  /** The part that acts. The title then continues a sentence that begins with the part's name. */
  readonly part?: PartId | undefined;
  readonly title: Text;
  readonly say: Text;
  /** The highlighted place. */
  readonly place: PlaceId;
  readonly places: Readonly<Partial<Record<PlaceId, FullState>>>;
  /** The places that can't reach the API server. */
  readonly cutOff?: readonly PlaceId[];
  /** Virtual ms since the chapter began. */
  readonly time: number;
  readonly decisions: readonly Decision[];
  /** Commands, each after `$ `, and their output. */
  readonly transcript?: string | undefined;
}

/** Why a chapter did not reach its end. */
export type Problem =
  | { readonly kind: "threw"; readonly at: CodeLine; readonly message: string }
  | { readonly kind: "looped"; readonly at: CodeLine }
  /** The chapter also fails if this file is the student's only code, and this call was still waiting. */
  | { readonly kind: "waiting"; readonly at: CodeLine; readonly call: string }
  /** The chapter also fails if this lab's files are the student's only code. */
  | { readonly kind: "wrong"; readonly lab: string }
  | { readonly kind: "unknown"; readonly message?: string | undefined };

export interface Chapter {
  /** With a problem, the last stop says what did not happen. */
  readonly stops: readonly Stop[];
  readonly problem?: Problem | undefined;
}
