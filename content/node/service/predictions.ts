import { connections, packetWay } from "@/labs/kube-proxy/public/predictions";

/** Scales from one pod to three while a client keeps its connection, and counts its next requests. */
export async function keptConnection(): Promise<string[]> {
  const requests = await connections.outcome({ client: "keeps" });
  return Object.entries(requests).map(([pod, count]) => `${pod} ${count}`);
}

/** Connects to the node port of a node that has no ready pod, under each external traffic policy. */
export function nodeWithoutPod(): string[] {
  const pods = ["not ready", "ready", "ready"] as const;
  return (["Cluster", "Local"] as const).map((policy) => {
    const { ending } = packetWay({ sender: "client", address: "node-port", policy, pods }, 1);
    return `${policy}: ${ending}`;
  });
}
