"use client";
import { useWorkspace } from "./context";
import { lastRun } from "./run-state";
import type { Pass } from "./types";
import { passedFiles } from "./use-stages";

/** Whether the student has passed this lab, on this visit or an earlier one. */
export function usePass(): Pass | undefined {
  const { recordedPass, run, submission, stages } = useWorkspace();
  if (passedFiles(submission.state)) return "verified";
  if (stages.rejection && recordedPass !== "verified") return undefined;
  return recordedPass ?? (lastRun(run.state)?.report.verdict === "passed" ? "browser" : undefined);
}
