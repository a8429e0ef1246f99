import { isConflict, type Node, type NodeStatus } from "@reconcile/api";
import type { ClusterClient } from "./cluster-client";

/**
 * Changes a node's status, which several components write. `change` returns the fields to replace, or undefined for none.
 * After a conflict, it is called again with the newer node. Returns the resulting node.
 */
export async function changeNodeStatus(
  client: ClusterClient,
  name: string,
  change: (status: NodeStatus, node: Node) => NodeStatus | undefined,
): Promise<Node> {
  for (;;) {
    const node = await client.nodes().get(name);
    const changed = change(node.status ?? {}, node);
    if (changed === undefined) return node;
    try {
      return await client.nodes().updateStatus({ ...node, status: { ...node.status, ...changed } });
    } catch (error) {
      if (!isConflict(error)) throw error;
    }
  }
}

export function isNodeReady({ status }: Node): boolean {
  return status?.conditions?.some((one) => one.type === "Ready" && one.status === "True") ?? false;
}
