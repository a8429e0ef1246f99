import type { Node, NodeInfo, Pod, PodInfo, SharedLister } from "@reconcile/api";

/** The nodes and their pods, as plugins see them. The cache maintains its contents. */
export interface NodeTable extends SharedLister {
  /** Adds a node without pods. If the node is already there, replaces its object and keeps its pods. */
  addNode(node: Node): NodeInfo;
  /** Removes the node and its pods. */
  removeNode(nodeName: string): void;
  /** Adds a pod to the node, without checking whether it is already there. Does nothing if the node does not exist. */
  addPod(podInfo: PodInfo, nodeName: string): void;
  /** Removes a pod from the node. Returns false if it is not there. */
  removePod(pod: Pod, nodeName: string): boolean;
}
