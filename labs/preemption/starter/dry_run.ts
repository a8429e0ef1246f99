import type { CycleState, NodeInfo, PluginStatus, Pod, PodDisruptionBudget } from "@reconcile/api";
import type { Candidate } from "./candidate";
import { selectVictimsOnNode, type WhatIf } from "./select_victims";
import { newStatus } from "./status";

/** The input of a dry run. */
export interface DryRun {
  readonly framework: WhatIf;
  readonly state: CycleState;
  readonly pod: Pod;
  readonly potentialNodes: readonly NodeInfo[];
  readonly pdbs: readonly PodDisruptionBudget[];
  /** The index in `potentialNodes` at which the dry run starts. */
  readonly offset: number;
  /** How many candidates are enough. */
  readonly candidatesNum: number;
}

export interface DryRunOutcome {
  /** First the candidates that violate no budget, then the others, in the order in which they were found. */
  readonly candidates: readonly Candidate[];
  /** The status of each node that was tried but isn't a candidate, by node name. */
  readonly nodeToStatus: ReadonlyMap<string, PluginStatus>;
}

/** How many candidates are enough: 10 percent of the nodes, but at least 100, unless the scheduler is configured differently. */
export interface CandidateArgs {
  readonly minCandidateNodesPercentage: number;
  readonly minCandidateNodesAbsolute: number;
}

/** Stage 3. Returns how many candidates to look for among `numNodes` nodes. */
export function calculateNumCandidates(numNodes: number, args: CandidateArgs): number {
  throw new Error("not written yet: calculateNumCandidates");
}

/**
 * Stage 3. Tries preemption on copies of the nodes, one after another, until
 * there are enough candidates. nodeInfo.snapshot() and state.clone() make the
 * copies.
 */
export function dryRunPreemption({
  framework,
  state,
  pod,
  potentialNodes,
  pdbs,
  offset,
  candidatesNum,
}: DryRun): DryRunOutcome {
  throw new Error("not written yet: dryRunPreemption");
}
