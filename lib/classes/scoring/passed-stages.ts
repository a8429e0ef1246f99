/** Applies the rule in `lib/contract/stage-status.ts` to graded attempts. */
import { type Evidence, type StageOutcome, wholeLab } from "@/lib/contract/evidence";
import type { StageReference } from "@/lib/contract/split-stages";
import { areFinished, computeStatus, type LabStatus } from "@/lib/contract/stage-status";
import type { Milestone } from "./summary";

type Graded = Pick<Milestone, "at" | "passed" | "stages" | "stagesWithoutParts">;

function listEvidence({ at, passed, stages, stagesWithoutParts = [] }: Graded): Evidence[] {
  // A pass counts in a class whichever version of the lab has graded it.
  const toEvidence = (stage: string, result: StageOutcome): Evidence => {
    return { stage, result, at, source: "server", labVersion: "" };
  };
  return [
    ...stages.map((stage) => toEvidence(stage, "passed")),
    ...stagesWithoutParts.map((stage) => toEvidence(stage, "passed-alone")),
    toEvidence(wholeLab, passed ? "passed" : "failed"),
  ];
}

export function computeAttemptStatus(
  stages: readonly StageReference[],
  attempts: readonly Graded[],
): LabStatus {
  return computeStatus({ stages }, attempts.flatMap(listEvidence));
}

/** The ids of those stages that any of these attempts has passed. */
export function listPassedStages(
  stages: readonly StageReference[],
  attempts: readonly Graded[],
): string[] {
  const status = computeAttemptStatus(stages, attempts);
  return stages.map(({ id }) => id).filter((id) => areFinished(status, [id]));
}
