/** A practice attempt at a mission, as a browser, an account and the work file keep it. */
import type { SavedRun } from "./assigned-mission";
import type { Recording } from "./recording";
import type { SourceFiles } from "./report";

/** A run that leaves an attempt at an earlier moment. It is never submitted. */
export interface SavedBranch extends Pick<SavedRun<Recording>, "recording" | "sources"> {
  readonly number: number;
  /** The virtual time at which it branched off. */
  readonly from: number;
  /** The command that it leaves out, if that is its only difference. */
  readonly without?: string | undefined;
}

export const mostBranches = 10;

/** An attempt's state outside its recording. */
export interface AttemptNotes {
  /** How many hints are shown. */
  readonly hints: number;
  /** The text in the Source tab, by lab, whether or not it was deployed. */
  readonly drafts: Readonly<Record<string, SourceFiles>>;
  readonly branches?: readonly SavedBranch[] | undefined;
  /** The size of the free cluster. A mission states its own. */
  readonly nodes?: number | undefined;
  /** How many of the free cluster's actions came before its last change. Without it, all of them count. */
  readonly lastChange?: number | undefined;
}

export interface SavedAttempt extends SavedRun<Recording> {
  readonly mission: string;
  readonly notes: AttemptNotes;
}

/** The name under which the daily review keeps its attempts, so that they neither push out a practice attempt nor open in its place. */
export const reviewAttempts = (mission: string): string => `review/${mission}`;

/** A student keeps this many attempts at each mission. Beyond that, the oldest is deleted. */
export const attemptsPerMission = 50;

/** One person's attempts at one mission. The functions reject if the storage is full. */
export interface AttemptStorage {
  /** Newest first. */
  list(): Promise<readonly SavedAttempt[]>;
  /** Replaces an attempt in one transaction. Resolves to false if it will not outlast the page. */
  update(key: string, change: (stored: SavedAttempt | undefined) => SavedAttempt): Promise<boolean>;
}
