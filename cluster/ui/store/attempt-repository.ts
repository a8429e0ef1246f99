/** Where a mission's attempts are saved: in the browser for practice, and on the server for a class. */
import type { SavedRun } from "@/lib/contract/assigned-mission";
import type { GradingRules } from "@/lib/contract/mission";
import type { Recording } from "@/lib/contract/recording";
import type { AttemptNotes } from "@/lib/contract/saved-attempt";

export type Run = SavedRun<Recording>;

export interface Work extends Pick<Run, "recording" | "sources" | "isFinished"> {
  readonly notes?: AttemptNotes;
}

/** `own` is the attempt that this tab played last, and `fresh` is none. */
export type AttemptChoice = "own" | "newest" | "fresh" | { readonly key: string };

export interface OpenedAttempt {
  readonly seed: number;
  /** An assigned seed's own rules. */
  readonly judging?: GradingRules | null;
  readonly run?: Work | undefined;
}

export interface ListedAttempt extends Pick<Run, "key" | "playedAt" | "isFinished"> {
  /** Whether this tab is playing it. */
  readonly isCurrent: boolean;
  /** Absent if it would have to be fetched. */
  readonly work?: Work;
}

export interface AttemptRepository {
  /** Finds an attempt, which later calls of `record` continue. Resolves to undefined if the server can't be reached. */
  open(choice: AttemptChoice): Promise<OpenedAttempt | undefined>;
  /** Newest first. */
  list(): Promise<readonly ListedAttempt[]>;
  /** Resolves when the work would survive a reload. Never rejects. */
  record(work: Work): Promise<void> | void;
  /** The next recording begins a new attempt. */
  startOver(): void;
}
