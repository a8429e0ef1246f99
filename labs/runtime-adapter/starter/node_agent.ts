import type { DockerClient, Pod, RuntimeService } from "@reconcile/api";
import { containerNameLabel, podNameLabel, podNamespaceLabel } from "./pod_config";

/** The APIs that an agent on a node can connect to. */
export interface NodeSockets {
  readonly runtime: RuntimeService;
  readonly docker: DockerClient;
}

/**
 * Stage 5. Returns the pods that can reach Docker's socket, as `namespace/name`. They must be
 * migrated before the shim is removed.
 */
export function podsUsingDocker(pods: readonly Pod[]): string[] {
  throw new Error("not written yet: podsUsingDocker");
}

/**
 * Stage 5. A monitoring agent that reports each running pod container as `namespace/pod/container`.
 * It works only on nodes with dockershim. Make it work on every node.
 */
export async function runningContainers({ docker }: NodeSockets): Promise<string[]> {
  const containers = await docker.listContainers();
  return containers
    .filter(({ labels }) => labels[containerNameLabel] !== undefined)
    .map(({ labels }) =>
      [labels[podNamespaceLabel], labels[podNameLabel], labels[containerNameLabel]].join("/"),
    );
}
