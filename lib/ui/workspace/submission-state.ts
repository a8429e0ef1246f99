import type { SourceFiles } from "@/lib/contract/report";
import { sameProgram } from "@/lib/contract/stage-code";
import type { Submission, SubmissionProblem } from "@/lib/contract/work";
import type { SubmissionWithFiles } from "./types";

/**
 * The phases of a submission. "stored" covers waiting and graded. `files` are those that were sent.
 */
type Progress =
  | { readonly phase: "none" }
  | { readonly phase: "sending"; readonly files: SourceFiles }
  | { readonly phase: "stored"; readonly files: SourceFiles; readonly submission: Submission }
  | { readonly phase: "problem"; readonly problem: SubmissionProblem };

/** A submission that passed or failed. */
export interface JudgedSubmission {
  readonly files: SourceFiles;
  readonly submission: Extract<Submission, { state: "graded" }>;
}

/** `judged` is the latest verdict. It stays while a later submission has none. */
export type SubmissionState = Progress & { readonly judged?: JudgedSubmission };

export type SubmissionEvent =
  | { readonly type: "send"; readonly files: SourceFiles }
  | { readonly type: "news"; readonly submission: Submission }
  | { readonly type: "found"; readonly files: SourceFiles; readonly submission: Submission }
  | { readonly type: "problem"; readonly problem: SubmissionProblem };

export function submissionReducer(state: SubmissionState, event: SubmissionEvent): SubmissionState {
  const next = advanceSubmission(state, event);
  const found = event.type === "found" ? readVerdict(event) : undefined;
  const current = next.phase === "stored" ? readVerdict(next) : undefined;
  const judged = current ?? pickNewer(state.judged, found);
  return !judged || judged.submission === next.judged?.submission ? next : { ...next, judged };
}

/** The code that the server has judged last, if it used the current tests, and any that waits for its grade. */
export function listSentCode(state: SubmissionState, version: string): SourceFiles[] {
  const { judged } = state;
  const isJudged = judged?.submission.report.labVersion === version;
  const isWaiting =
    state.phase === "sending" || (state.phase === "stored" && state.submission.state !== "graded");
  return [...(isJudged ? [judged.files] : []), ...(isWaiting ? [state.files] : [])];
}

/** Whether the server has graded this code with the lab's current tests, or is about to. */
export function isSubmitted(state: SubmissionState, files: SourceFiles, version: string): boolean {
  return listSentCode(state, version).some((code) => sameProgram(files, code));
}

function pickNewer(
  known: JudgedSubmission | undefined,
  found: JudgedSubmission | undefined,
): JudgedSubmission | undefined {
  if (!known || !found) return known ?? found;
  return found.submission.at > known.submission.at ? found : known;
}

function readVerdict({ files, submission }: SubmissionWithFiles): JudgedSubmission | undefined {
  if (submission.state !== "graded" || submission.report.verdict === "error") return undefined;
  return { files, submission };
}

function advanceSubmission(state: SubmissionState, event: SubmissionEvent): SubmissionState {
  switch (event.type) {
    case "send":
      return { phase: "sending", files: event.files };
    case "problem":
      return state.phase === "sending" ? { phase: "problem", problem: event.problem } : state;
    case "found":
      // This page may have sent a newer one. After Back, another page may have.
      return state.phase === "none" ||
        (state.phase === "stored" && state.submission.at < event.submission.at)
        ? { phase: "stored", files: event.files, submission: event.submission }
        : state;
    case "news":
      return applyUpdate(state, event.submission);
  }
}

function applyUpdate(state: SubmissionState, submission: Submission): SubmissionState {
  if (state.phase === "sending") return { phase: "stored", files: state.files, submission };
  if (state.phase !== "stored" || state.submission.id !== submission.id) return state;
  // Updates may arrive out of order or twice, so a verdict is never replaced.
  return state.submission.state === "graded" ? state : { ...state, submission };
}
