import type { Evidence } from "./evidence";
import type { Report, SourceFiles } from "./report";
import type { Text } from "./text";

// What is done with a student's files between page and server, in the words that the workspace (lib/ui) and the reader's progress (lib/progress) share.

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

/** Where the newest text is: only in the page, in this browser's storage, or also in the account; `failed`: not even here. */
export type SaveState = "unsaved" | "device" | "server" | "failed";

/** Two versions that nobody may choose between but the person who wrote them. Times are in ms since the epoch, by this device's clock. */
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
  /** Why nothing can be kept here, when the state is `failed`. */
  readonly problem?: StorageProblem;
  /** Why the account has not got the text yet: no answer, a session that has ended, or a server that would not take it. */
  readonly link?: "offline" | "signed-out" | "refused";
  /** What the server said when it would not take the text. */
  readonly reason?: Text;
}

/** Why a text was kept: typing went on after it, or what took its place. `submitted`: it was handed in. */
export type KeptWhy = "edit" | "reset" | "conflict" | "merge" | "restore" | "submitted";

/** A text of a lab as it once was. */
export interface KeptCopy {
  readonly files: SourceFiles;
  readonly why: KeptWhy;
  /** Ms since the epoch. */
  readonly savedAt: number;
  /** The browser it was written in, in words; absent for this one. */
  readonly browser?: string;
}

export interface DraftHistory {
  /** Newest first. */
  readonly copies: readonly KeptCopy[];
  /** False when the account could not be asked: then these are this device's alone. */
  readonly whole: boolean;
}

/** The drafts of one lab. */
export interface Drafts {
  /** The newest text of any place, or nothing where there is none yet. Works offline. */
  load(): Promise<SourceFiles | undefined>;
  /** Takes the text at each edit; writes soon after. Never rejects: what goes wrong is in the status. With a reason, the text that is replaced stays in the history under it. */
  save(files: SourceFiles, why?: "reset" | "restore" | "conflict", starter?: SourceFiles): void;
  /** The {@link DraftText.starter} of the newest text. */
  starter(): SourceFiles | undefined;
  /** Writes what `save` took at once. Never rejects: where the text is then, the status says. */
  flush(): Promise<void>;
  /** Ends a conflict with the text chosen; both versions stay in the history. */
  resolve(files: SourceFiles): Promise<void>;
  history(): Promise<DraftHistory>;
  status(): DraftStatus;
  /** Calls back after each change of the status; with a text when another tab, another device or `resolve` replaced it. Returns the way out. */
  subscribe(listener: (replaced?: SourceFiles) => void): () => void;
}

/** A run in the browser that came to an end, with the very files that it was about. */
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

/** What is kept of the runs of one lab: it is there again after a reload. */
export interface Runs {
  /** Never rejects. */
  load(): Promise<{ readonly last?: FinishedRun; readonly evidence: readonly Evidence[] }>;
  /** Stores a run as the last one, and adds its evidence. Never rejects. */
  keep(run: FinishedRun, evidence: readonly Evidence[]): Promise<void>;
}

export type SubmissionProblem =
  "sign-in" | "offline" | "too-large" | "too-many" | "refused" | "server";

/** A submission for the record, as far as the server has told. */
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
  /** Stores the files for grading; the answer comes before the verdict. `traceHash` and `seed` are those of the browser's own run of the same files. */
  submit(
    files: SourceFiles,
    traceHash?: string,
    seed?: number,
  ): Promise<Submission | { readonly state: "refused"; readonly problem: SubmissionProblem }>;
  /** Calls back at each news of a submission until it is graded. Returns the way out. */
  watch(id: string, listener: (submission: Submission) => void): () => void;
}
