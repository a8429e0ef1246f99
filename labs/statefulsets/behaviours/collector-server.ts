import { newConflict, newNotFound, type Node, type Pod } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { newNode } from "../play/fixtures";
import type { CollectorClient } from "../starter/clients";
import { nameOf } from "../starter/objects";

/** Makes a pod from a text such as `shop/db-0 n1 Terminating`. The node `-` means none. */
export function boundPod(text: string, uid = `uid of ${text}`): Pod {
  const [key = "", nodeName, state] = text.split(" ");
  const [name, namespace = "default"] = key.split("/").reverse();
  const deletionTimestamp = state === "Terminating" ? "2026-01-01T00:00:00Z" : undefined;
  return frozen({
    metadata: { name, namespace, uid, deletionTimestamp },
    spec: { containers: [], nodeName: nodeName === "-" ? undefined : nodeName },
  });
}

export const cacheOf = (...nodes: Node[]): ReadonlyMap<string, Node> =>
  new Map(nodes.map((node) => [nameOf(node), frozen(node)]));

const keyOf = (namespace = "", name = "") =>
  namespace === "default" ? name : `${namespace}/${name}`;

/** An API server with these pods and nodes. No kubelet answers, so only a forced deletion ends a pod. */
export function collectorServer(pods: readonly Pod[], nodes: string[] = []) {
  const stored = new Map(pods.map((pod) => [keyOf(pod.metadata?.namespace, nameOf(pod)), pod]));
  const deleted: string[] = [];
  const resource = { group: "", resource: "pods" };
  const client: CollectorClient = {
    async getNode(name) {
      if (!nodes.includes(name)) throw newNotFound({ group: "", resource: "nodes" }, name);
      return newNode(name, "Ready");
    },
    async deletePod(namespace, name, { gracePeriodSeconds, preconditions }) {
      const key = keyOf(namespace, name);
      const pod = stored.get(key);
      if (!pod) throw newNotFound(resource, name);
      if (preconditions?.uid !== undefined && preconditions.uid !== pod.metadata?.uid)
        throw newConflict(resource, name, "the UID in the precondition does not match");
      if (gracePeriodSeconds === 0) stored.delete(key);
      deleted.push(gracePeriodSeconds === 0 ? key : `${key} (gracefully)`);
    },
  };
  return { client, deleted: () => [...deleted].sort() };
}
