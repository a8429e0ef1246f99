import type { FrameworkHandle, ObjectLister, Pod } from "@reconcile/api";
import type { Candidate } from "./candidate";
import { podPriority, podUID } from "./pods";
import { preemptPod } from "./preempt_pod";

/** The pods in the informer's cache: get(namespace, name) returns undefined if there is none. */
export type PodLister = Pick<ObjectLister<Pod>, "get">;

/** Stage 5. Removes the victims while the scheduler continues with other pods. */
export class Executor {
  readonly #framework: FrameworkHandle;
  readonly #podLister: PodLister;

  constructor(framework: FrameworkHandle, podLister: PodLister) {
    this.#framework = framework;
    this.#podLister = podLister;
  }

  /**
   * Starts the preemption and returns at once. Besides preemptPod, you need
   * these parts of the framework: nominatedPodsForNode(name),
   * client.patchPodStatus(pod, { … }), activate(pods).
   */
  prepareCandidate(candidate: Candidate, preemptor: Pod): void {
    throw new Error("not written yet: Executor.prepareCandidate");
  }

  /**
   * Whether a preemption is still running for the pod with this uid. The pod stays out of the queue
   * until it ends.
   */
  isPodRunningPreemption(uid: string): boolean {
    return false;
  }
}
