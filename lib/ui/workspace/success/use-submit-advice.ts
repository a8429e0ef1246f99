"use client";
import { isPracticeBug } from "@/lib/contract/break-it";
import { useWorkspace } from "../context";
import { useStored } from "../stored";
import { leftToSignIn } from "../submit-reminder";
import { findSubmitAdvice, type SubmitAdvice } from "./submit-advice";

export function useSubmitAdvice(): SubmitAdvice {
  const { lab, stages, assignments, assignmentsRequest, viewer, canSubmit } = useWorkspace();
  const [leftLabId] = useStored(leftToSignIn);
  return findSubmitAdvice({
    isGraded: canSubmit && !isPracticeBug(lab.id),
    earnsPoints: stages.toSubmit !== undefined,
    mayBeAssigned: assignments !== undefined || assignmentsRequest !== "answered",
    hasChosenToSubmit: stages.isSubmitted || (viewer.signedIn && leftLabId === lab.id),
  });
}
