import type { Evidence, EvidenceByLab } from "@/lib/contract/evidence";
import type { Drafts } from "@/lib/contract/work";

/** The drafts of one lab, with the handlers for the page's events. */
export interface LabDrafts extends Drafts {
  /** Buffers and sends the text at once, because the page may be about to close. */
  leave(): void;
  /** Merges the edits that other tabs and devices made while the page was hidden. */
  comeBack(): Promise<void>;
  /** Resolves to whether the account has the text. In a conflict, its history takes it. */
  send(): Promise<boolean>;
  close(): void;
}

/** What was chosen for a question: ids of options, never positions. */
export interface QuizAnswer {
  readonly question: string;
  readonly options: readonly string[];
  readonly correct: boolean;
  readonly answeredAt: number;
}

/** A pass of a whole lab, as work files and the browsers of earlier releases have it. */
export interface LocalPass {
  readonly lab: string;
  readonly labVersion: string;
  readonly passedAt: number;
}

/** Counts of what a guest's work added to the account, for one sentence to the reader. */
export interface MergeResult {
  readonly drafts: number;
  readonly lessons: number;
  readonly quizAnswers: number;
  /** Labs where account and device held different texts: one is the draft, the other a kept copy. */
  readonly bothKept: readonly string[];
}

/** `device`: survives a reload. `memory`: the browser refuses storage; say so to the reader. */
export type StorageKind = "device" | "memory";

/** What one reader has done, as this browser knows it. One per page and owner. */
export interface BrowserProgress {
  /** The account's id, or null for a guest. Each owner has a database of their own, so that a shared computer mixes nobody's work. */
  readonly owner: string | null;
  storage(): Promise<StorageKind>;
  lessonsRead(): Promise<ReadonlyMap<string, number>>;
  markLessonRead(lesson: string): Promise<void>;
  /** Answers by question id. */
  quizAnswers(lesson: string): Promise<ReadonlyMap<string, QuizAnswer>>;
  answerQuiz(lesson: string, answer: Omit<QuizAnswer, "answeredAt">): Promise<void>;
  /** The passes in browsers. The server's evidence is in the `Reader`. */
  loadEvidence(): Promise<EvidenceByLab>;
  /** Stores the passes among a run's evidence. */
  recordEvidence(lab: string, evidence: readonly Evidence[]): Promise<void>;
  /**
   * Moves this browser's guest work into the account, if it is the owner's. Opening the progress
   * already starts this. The result is null if there was no such work, or if the server could not
   * be reached. The work then stays on the device, and a later call tries again.
   */
  mergeGuest(): Promise<MergeResult | null>;
  /** For an account: exchanges records with the server. Resolves to the account's evidence, or to undefined if the server could not be reached. */
  sync(): Promise<EvidenceByLab | undefined>;
}
