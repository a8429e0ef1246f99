import type { Evidence } from "./evidence";
import type { Report, SourceFiles } from "./report";
import type { Text } from "./text";

// The types for saving and submitting a student's files. The workspace (lib/ui) and the reader's
// progress (lib/progress) share them.

/** A page names its account's id in this header, or "guest". */
export const accountHeader = "x-reconcile-account";

/** A page repeats the `tag` of the draft that it has in this header, to get the draft only if it has changed. */
export const knownDraftHeader = "x-reconcile-known-draft";

/** A student's code for a lab. It includes the edited files that the lab no longer has. */
export interface DraftText {
  readonly files: SourceFiles;
  /** The starter text from which each editable file was written. Drafts from before 1.1 have none. */
  readonly starter?: SourceFiles | undefined;
}

/** The reason why the browser cannot store something. */
export type StorageProblem = "full" | "refused";

/** The most that an account accepts for one lab. */
export const draftLimits = { bytes: 200_000, files: 32, path: 120 } as const;

/** Whether an account would refuse these files for their size. */
export function isTooLargeForAccount(files: SourceFiles): boolean {
  return new TextEncoder().encode(Object.values(files).join("")).length > draftLimits.bytes;
}

/**
 * Where the newest text is stored: only in the page (`unsaved`), in this browser (`device`), or
 * also in the account (`server`). `failed` means that the browser could not store it.
 */
export type SaveState = "unsaved" | "device" | "server" | "failed";

/**
 * Two conflicting versions of a draft. Only the student may choose between them. Times are in ms
 * since the epoch, by this device's clock.
 */
export interface DraftConflict {
  /** The text of this browser. */
  readonly here: SourceFiles;
  readonly hereSavedAt: number;
  /** The text that was written elsewhere, and in which browser; "" where that is not known. */
  readonly there: SourceFiles;
  readonly thereSavedAt: number;
  readonly thereBrowser: string;
  /** `here` was written in this browser before the sign-in. The editor shows `there`, the account's code. */
  readonly isFromGuest?: true;
}

export interface DraftStatus {
  readonly state: SaveState;
  /** There is no draft yet, so nothing has been saved. */
  readonly isEmpty?: true;
  readonly conflict?: DraftConflict;
  /** Why the browser cannot store the draft, when the state is `failed`. */
  readonly problem?: StorageProblem;
  /**
   * Why the text is not in the account yet: the server did not respond, the session has ended, or
   * the server refused it.
   */
  readonly link?: "offline" | "signed-out" | "refused";
  /** The server's reason for refusing the text. */
  readonly reason?: Text;
}

/**
 * Why a version is in the history: the student went on typing (`edit`), submitted it (`submitted`),
 * or replaced it in one of the other ways.
 */
export type KeptWhy = "edit" | "reset" | "conflict" | "merge" | "restore" | "submitted";

/** An earlier version of a student's code for a lab. */
export interface KeptCopy {
  readonly files: SourceFiles;
  readonly why: KeptWhy;
  /** Ms since the epoch. */
  readonly savedAt: number;
  /** The name of the browser in which it was written. It is absent for this browser. */
  readonly browser?: string;
}

export interface DraftHistory {
  /** Newest first. */
  readonly copies: readonly KeptCopy[];
  /**
   * False if the account's history could not be fetched, so that `copies` has only this device's.
   */
  readonly whole: boolean;
}

/** The drafts of one lab. */
export interface Drafts {
  /**
   * Returns the newest text, wherever it is stored, or undefined if there is none. It works
   * offline.
   */
  load(): Promise<SourceFiles | undefined>;
  /**
   * Call this at each edit. The text is stored soon after, and a failure shows in the status. With
   * `why`, the replaced text stays in the history under that reason.
   */
  save(files: SourceFiles, why?: "reset" | "restore" | "conflict", starter?: SourceFiles): void;
  /** The {@link DraftText.starter} of the newest text. */
  starter(): SourceFiles | undefined;
  /**
   * Stores the text of the last `save` at once. It never rejects; the status says where the text is
   * stored.
   */
  flush(): Promise<void>;
  /** Ends a conflict with the text chosen; both versions stay in the history. */
  resolve(files: SourceFiles): Promise<void>;
  history(): Promise<DraftHistory>;
  status(): DraftStatus;
  /**
   * Calls the listener after each change of the status, with the new text if another tab, another
   * device or `resolve` replaced it. Returns a function that unsubscribes.
   */
  subscribe(listener: (replaced?: SourceFiles) => void): () => void;
}

/** A finished run in the browser, with the files that it tested. */
export interface FinishedRun {
  readonly report: Report;
  readonly files: SourceFiles;
  /** Ids of the stages that were done before it. */
  readonly before: readonly string[];
  /** Those of `before` that had passed only in other versions of the lab. */
  readonly outdated?: readonly string[];
  /** The id of the stage whose task and file were open. */
  readonly openStage?: string | undefined;
}

/** The stored results of one lab's runs, which survive a reload. */
export interface Runs {
  /** Never rejects. */
  load(): Promise<{ readonly last?: FinishedRun; readonly evidence: readonly Evidence[] }>;
  /** Stores a run as the last one, and adds its evidence. Never rejects. */
  keep(run: FinishedRun, evidence: readonly Evidence[]): Promise<void>;
}

export type SubmissionProblem =
  "sign-in" | "offline" | "too-large" | "too-many" | "refused" | "server";

/** A submission's state, as the server last reported it. */
export type Submission =
  /** `delayed`: the server failed to grade it, and will try again by itself. */
  | {
      readonly state: "queued" | "running";
      readonly id: string;
      readonly at: number;
      readonly delayed?: true;
      /** Its place in line, counting from 1. */
      readonly place?: number;
    }
  | {
      readonly state: "graded";
      readonly id: string;
      readonly at: number;
      readonly report: Report;
    };

/** Submissions of one lab. */
export interface Submissions {
  /**
   * Stores the files for grading, and resolves before they are graded. `traceHash` and `seed` are
   * those of the browser's own run of the same files.
   */
  submit(
    files: SourceFiles,
    traceHash?: string,
    seed?: number,
  ): Promise<Submission | { readonly state: "refused"; readonly problem: SubmissionProblem }>;
  /**
   * Calls the listener at each update of a submission until it is graded. Returns a function that
   * unsubscribes.
   */
  watch(id: string, listener: (submission: Submission) => void): () => void;
}
