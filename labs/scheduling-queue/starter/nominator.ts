import type { NominatingInfo, Pod, PodInfo, PodNominator } from "@reconcile/api";
import { podUID } from "./queued_pod";

/** Stage 6. Records which pods are nominated for which node. */
export class Nominator implements PodNominator {
  /** If `nominatingInfo` is absent or its mode is noop, the node comes from the pod's status. */
  addNominatedPod(podInfo: PodInfo, nominatingInfo?: NominatingInfo): void {}

  deleteNominatedPodIfExists(pod: Pod): void {}

  updateNominatedPod(oldPod: Pod, newPodInfo: PodInfo): void {}

  nominatedPodsForNode(nodeName: string): readonly PodInfo[] {
    return [];
  }
}
