import type { DockerClient, Pod, RuntimeService } from "@reconcile/api";
import { containerNameLabel, podNameLabel, podNamespaceLabel } from "./pod_config";

/** The sockets that an agent on a node can connect to. */
export interface NodeSockets {
  readonly runtime: RuntimeService;
  readonly docker: DockerClient;
}

/** `/var/run` is a link to `/run`. */
const sockets = ["/var/run/docker.sock", "/run/docker.sock"];

/**
 * Returns the pods that have a hostPath volume with Docker's socket, or with a directory that
 * contains it.
 */
export function podsUsingDocker(pods: readonly Pod[]): string[] {
  return pods
    .filter(({ spec }) =>
      spec?.volumes?.some(({ hostPath }) => hostPath !== undefined && holdsSocket(hostPath.path)),
    )
    .map(({ metadata }) => `${metadata?.namespace ?? "default"}/${metadata?.name ?? ""}`);
}

function holdsSocket(path: string): boolean {
  const plain = path.replace(/\/+$/, "");
  return sockets.some((socket) => socket === plain || socket.startsWith(`${plain}/`));
}

/**
 * Returns `namespace/pod/container` for each running container. It uses only the CRI, so it works
 * with any runtime.
 */
export async function runningContainers({ runtime }: NodeSockets): Promise<string[]> {
  const containers = await runtime.listContainers({ state: "CONTAINER_RUNNING" });
  return containers.map(({ labels }) =>
    [labels[podNamespaceLabel], labels[podNameLabel], labels[containerNameLabel]].join("/"),
  );
}
