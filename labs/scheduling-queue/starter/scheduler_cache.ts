import type { Node, NodeInfo, Pod, PodInfo, SchedulerCache, SharedLister } from "@reconcile/api";
import type { NodeTable } from "./node_table";
import { podUID } from "./queued_pod";

/** What the cache has counted for a pod, and on which node. */
interface PodState {
  readonly info: PodInfo;
  readonly nodeName: string;
  /** The scheduler has placed the pod, and the informer has not confirmed it yet. */
  readonly assumed: boolean;
}

/** Stage 7. The scheduler's own record of nodes and pods. Assumed pods do not expire. */
export class Cache implements SchedulerCache {
  readonly #nodes: NodeTable;
  readonly #newPodInfo: (pod: Pod) => PodInfo;
  /** Every known pod, by uid. Its node may not be known yet. */
  readonly #pods = new Map<string, PodState>();
  readonly #knownNodes = new Set<string>();

  constructor(nodes: NodeTable, newPodInfo: (pod: Pod) => PodInfo) {
    this.#nodes = nodes;
    this.#newPodInfo = newPodInfo;
  }

  assumePod(pod: Pod): void {
    throw new Error("not written yet: Cache.assumePod");
  }

  /** The binding request has returned. That confirms nothing: only the informer does. */
  finishBinding(_pod: Pod): void {}

  forgetPod(pod: Pod): void {
    throw new Error("not written yet: Cache.forgetPod");
  }

  isAssumedPod(pod: Pod): boolean {
    throw new Error("not written yet: Cache.isAssumedPod");
  }

  addPod(pod: Pod): void {
    throw new Error("not written yet: Cache.addPod");
  }

  updatePod(oldPod: Pod, newPod: Pod): void {
    throw new Error("not written yet: Cache.updatePod");
  }

  removePod(pod: Pod): void {
    throw new Error("not written yet: Cache.removePod");
  }

  addNode(node: Node): NodeInfo {
    const info = this.#nodes.addNode(node);
    if (!this.#knownNodes.has(info.name)) {
      this.#knownNodes.add(info.name);
      for (const state of this.#pods.values())
        if (state.nodeName === info.name) this.#nodes.addPod(state.info, info.name);
    }
    return info;
  }

  updateNode(_oldNode: Node, newNode: Node): NodeInfo {
    return this.addNode(newNode);
  }

  removeNode(node: Node): void {
    const name = node.metadata?.name ?? "";
    this.#knownNodes.delete(name);
    this.#nodes.removeNode(name);
  }

  updateSnapshot(): SharedLister {
    return this.#nodes;
  }

  /** Records the pod and counts it on `spec.nodeName`, even if it is counted already. */
  #put(pod: Pod, assumed: boolean): void {
    const state = { info: this.#newPodInfo(pod), nodeName: pod.spec?.nodeName ?? "", assumed };
    this.#pods.set(podUID(pod), state);
    this.#nodes.addPod(state.info, state.nodeName);
  }
}
