import type {
  CRIContainer,
  CRIContainerState,
  CRIContainerStatus,
  ContainerConfig,
  ContainerFilter,
  DockerClient,
  DockerContainer,
  PodSandboxConfig,
} from "@reconcile/api";
import * as convert from "./convert";

/**
 * Stage 2. Creates a container in a sandbox, and does not start it.
 * Returns the container's id.
 */
export async function createContainer(
  docker: DockerClient,
  podSandboxId: string,
  config: ContainerConfig,
  sandboxConfig: PodSandboxConfig,
): Promise<string> {
  throw new Error("not written yet: createContainer");
}

/** Stage 2. Maps Docker's seven container states to the CRI's four. */
export function containerState({ state }: DockerContainer): CRIContainerState {
  throw new Error("not written yet: containerState");
}

/** Stage 2. Returns a container's CRI status. */
export async function containerStatus(
  docker: DockerClient,
  containerId: string,
): Promise<CRIContainerStatus> {
  throw new Error("not written yet: containerStatus");
}

/** Stage 2. Lists the pods' containers that match the filter, including exited ones. */
export async function listContainers(
  docker: DockerClient,
  filter: ContainerFilter = {},
): Promise<CRIContainer[]> {
  throw new Error("not written yet: listContainers");
}
