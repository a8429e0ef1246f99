import type {
  CycleState,
  Diagnosis,
  FrameworkHandle,
  Pod,
  PostFilterReturn,
  Random,
} from "@reconcile/api";
import type { Candidate } from "./candidate";
import { calculateNumCandidates, dryRunPreemption, type CandidateArgs } from "./dry_run";
import { notEligibleToPreempt } from "./eligible";
import { fitErrorMessage } from "./fit_error";
import { pickOneNodeForPreemption } from "./pick_node";
import { newStatus, unresolvable, unschedulable } from "./status";

/** The Executor that you write in stage 5, which carries out the preemption. */
export interface Preparer {
  prepareCandidate(candidate: Candidate, preemptor: Pod): void;
}

/** Decides which pods are preempted for a pod that fits nowhere. */
export class Evaluator {
  readonly #framework: FrameworkHandle;
  readonly #executor: Preparer;
  readonly #random: Random;
  readonly #args: CandidateArgs;

  constructor(framework: FrameworkHandle, executor: Preparer, random: Random, args: CandidateArgs) {
    this.#framework = framework;
    this.#executor = executor;
    this.#random = random;
    this.#args = args;
  }

  /**
   * Stage 4. Called if the pod fits on no node. `diagnosis.nodeToStatus` says why. The nodes are in
   * this.#framework.snapshotSharedLister().nodeInfos(), which has list() and get(name). The budgets
   * are in this.#framework.listers.podDisruptionBudgets.list().
   */
  preempt(state: CycleState, pod: Pod, diagnosis: Diagnosis): PostFilterReturn {
    throw new Error("not written yet: Evaluator.preempt");
  }
}
