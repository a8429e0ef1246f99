"use client";
import { useEffect, useRef } from "react";
import type { WorkspaceValue } from "./context";
import { takeSubmitRequest } from "./submit-request";

/**
 * Submits the work for which the student has pressed "Submit" on the previous page. If the editor
 * turns out to lack that work, or has two versions of it, the request is dropped.
 */
export function useSubmitRequest(workspace: WorkspaceValue): void {
  const { drafts, run, submission, stages, services, submit } = workspace;
  const isLoaded = drafts.loaded && run.evidence !== undefined && submission.isKnown;
  const requested = useRef<string>(undefined);

  useEffect(() => {
    requested.current ??= takeSubmitRequest();
    const assignment = requested.current;
    if (!assignment || !isLoaded) return;

    requested.current = undefined;
    if (stages.unsubmitted.includes(assignment) && !services.drafts.status().conflict) submit();
  }, [isLoaded, stages, services, submit]);
}
