"use client";
import { useCallback, useEffect, useReducer } from "react";
import { useRestoreCount } from "../loading/use-restore-count";
import type { SourceFiles } from "@/lib/contract/report";
import { type SubmissionState, submissionReducer } from "./submission-state";
import type { WorkspaceSubmissions } from "./types";

export interface SubmissionControl {
  readonly state: SubmissionState;
  send(files: SourceFiles, traceHash?: string): void;
}

export function useSubmission(
  submissions: WorkspaceSubmissions,
  signedIn: boolean,
  fit: (files: SourceFiles) => SourceFiles,
): SubmissionControl {
  const [state, dispatch] = useReducer(submissionReducer, { phase: "none" });
  const restoreCount = useRestoreCount();

  useEffect(() => {
    if (!signedIn) return;
    let isUnmounted = false;
    void submissions.latest().then((latest) => {
      if (isUnmounted) return;
      for (const found of latest) dispatch({ type: "found", ...found, files: fit(found.files) });
    });
    return () => {
      isUnmounted = true;
    };
  }, [submissions, signedIn, fit, restoreCount]);

  const waitingFor =
    state.phase === "stored" && state.submission.state !== "graded"
      ? state.submission.id
      : undefined;
  useEffect(() => {
    if (waitingFor)
      return submissions.watch(waitingFor, (submission) => dispatch({ type: "news", submission }));
  }, [submissions, waitingFor]);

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

  return { state, send };
}
