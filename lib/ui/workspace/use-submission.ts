"use client";
import { useCallback, useEffect, useReducer, useState } from "react";
import { useRestoreCount } from "../loading/use-restore-count";
import { keepAsking } from "@/lib/browser/keep-asking";
import type { SourceFiles } from "@/lib/contract/report";
import { type SubmissionState, submissionReducer } from "./submission-state";
import type { WorkspaceSubmissions } from "./types";

export interface SubmissionControl {
  readonly state: SubmissionState;
  /** Whether the earlier submissions have loaded. Until then, any code may have been submitted. */
  readonly isKnown: boolean;
  send(files: SourceFiles, traceHash?: string): void;
}

/** @param isWanted whether to load submissions and their grades */
export function useSubmission(
  submissions: WorkspaceSubmissions,
  isWanted: boolean,
  fit: (files: SourceFiles) => SourceFiles,
): SubmissionControl {
  const [state, dispatch] = useReducer(submissionReducer, { phase: "none" });
  const [isKnown, setKnown] = useState(false);
  const restoreCount = useRestoreCount();

  useEffect(() => {
    if (!isWanted) return;
    return keepAsking(
      () => submissions.latest(),
      (latest) => {
        for (const found of latest) dispatch({ type: "found", ...found, files: fit(found.files) });
        setKnown(true);
      },
    );
  }, [submissions, isWanted, fit, restoreCount]);

  const waitingFor =
    state.phase === "stored" && state.submission.state !== "graded"
      ? state.submission.id
      : undefined;
  useEffect(() => {
    if (!waitingFor || !isWanted) return;
    return submissions.watch(waitingFor, (submission) => dispatch({ type: "news", submission }));
  }, [submissions, waitingFor, isWanted]);

  const send = useCallback(
    (files: SourceFiles, traceHash?: string) => {
      dispatch({ type: "send", files });
      void submissions.submit(files, traceHash).then((answer) => {
        if (answer.state === "refused") dispatch({ type: "problem", problem: answer.problem });
        else dispatch({ type: "news", submission: answer });
      });
    },
    [submissions],
  );

  return { state, isKnown, send };
}
