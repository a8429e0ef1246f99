import type { Pod } from "@reconcile/api";

/** The pods that would be preempted on one node, and the number of budget violations. */
export interface Victims {
  /** The most important pod comes first. In a candidate, the list is never empty. */
  readonly pods: readonly Pod[];
  /** The number of victims that are protected by a PodDisruptionBudget. */
  readonly numPDBViolations: number;
}

/** A node where preemption would make enough room. */
export interface Candidate {
  readonly name: string;
  readonly victims: Victims;
}
