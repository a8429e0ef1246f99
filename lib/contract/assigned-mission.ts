/** The requests and responses between the page of an assigned mission and the server. Times are ms since the epoch, on the server's clock. */
import type { GradingRules } from "./mission";
import type { SourceFiles } from "./report";

/** `unverified`: the server's replay failed through the site's fault, and says nothing about the student. */
export type RunState = "unfinished" | "verifying" | "passed" | "failed" | "unverified";

/** Where a student stands with an assigned mission. */
export interface AssignedMissionStatus {
  readonly now: number;
  readonly opensAt: number | null;
  /** Only in an exam. It includes the student's extra time. */
  readonly endsAt: number | null;
  /** Once the student has started. */
  readonly seed?: number | undefined;
  /** The state of each attempt, by its key. */
  readonly runs: Readonly<Record<string, RunState>>;
  /** The result that the gradebook has. `offline`: passed, but it arrived after the exam. */
  readonly outcome: Exclude<RunState, "failed"> | "offline";
}

/** One attempt, as the browser keeps and sends it. */
export interface SavedRun<Recording> {
  /** The browser's name for the attempt. */
  readonly key: string;
  readonly recording: Recording;
  /** In a mission with a bug: each deployed file, as `<revision>/<file>`. */
  readonly sources: SourceFiles;
  /** When the last input was made. */
  readonly playedAt: number;
  /** The mission is complete, so the server should verify it. */
  readonly isFinished: boolean;
}

export interface Start<Recording> {
  readonly seed: number;
  /** The rules under which the seed was drawn. */
  readonly judging: GradingRules | null;
  /** The newest attempt. */
  readonly run?: SavedRun<Recording> | undefined;
  /** The attempt that the page asked for, if it is another one. */
  readonly requested?: SavedRun<Recording> | undefined;
  /** All attempts, newest first. */
  readonly attempts?: readonly Pick<SavedRun<Recording>, "key" | "playedAt" | "isFinished">[];
}

/** The most that a mission's submission may have. The references of all parts are 184 files and half a megabyte. */
export const recordingLimits = { bytes: 1_000_000, files: 300 } as const;
