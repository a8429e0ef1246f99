import type { Diagnosis } from "@reconcile/api";

/**
 * Stage 10. Explains why the pod fits on no node, as `kubectl describe pod` shows it. The message
 * gives the number of nodes for each reason. See the instructions for the order.
 */
export function fitErrorMessage(numAllNodes: number, diagnosis: Diagnosis): string {
  throw new Error("not written yet: fitErrorMessage");
}

/** Thrown when no node fits. */
export class FitError extends Error {
  readonly numAllNodes: number;
  readonly diagnosis: Diagnosis;

  constructor(numAllNodes: number, diagnosis: Diagnosis) {
    super(fitErrorMessage(numAllNodes, diagnosis));
    this.name = "FitError";
    this.numAllNodes = numAllNodes;
    this.diagnosis = diagnosis;
  }
}
