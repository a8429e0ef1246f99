import type {
  DockerClient,
  DockerContainer,
  PodSandbox,
  PodSandboxConfig,
  PodSandboxFilter,
  PodSandboxState,
  PodSandboxStatus,
} from "@reconcile/api";
import * as convert from "./convert";

/**
 * Stage 1. Creates a pod's sandbox, which is a running pause container. Returns the container's id.
 */
export async function runPodSandbox(
  docker: DockerClient,
  config: PodSandboxConfig,
): Promise<string> {
  throw new Error("not written yet: runPodSandbox");
}

/** Stage 1. A sandbox is ready while its pause container is running. */
export function sandboxState({ state }: DockerContainer): PodSandboxState {
  throw new Error("not written yet: sandboxState");
}

/** Stage 1. Returns a sandbox's CRI status, including its IP address. */
export async function podSandboxStatus(
  docker: DockerClient,
  podSandboxId: string,
): Promise<PodSandboxStatus> {
  throw new Error("not written yet: podSandboxStatus");
}

/**
 * Given, as an example for listContainers in stage 2.
 */
export async function listPodSandbox(
  docker: DockerClient,
  filter: PodSandboxFilter = {},
): Promise<PodSandbox[]> {
  const labels = { ...filter.labelSelector, [convert.typeLabel]: convert.sandboxType };
  const containers = await docker.listContainers({ all: true, labels });
  return containers
    .map((container) => convert.toPodSandbox(container, sandboxState(container)))
    .filter(({ id, state }) => (filter.id ?? id) === id && (filter.state ?? state) === state);
}
