import { DockerError, RpcError, type DockerClient } from "@reconcile/api";
import { listContainers } from "./containers";

/**
 * Stage 3. DockerShim passes every call through this function. Turn Docker's
 * errors into the ones that the kubelet understands.
 */
export async function translated<T>(call: Promise<T>): Promise<T> {
  return await call;
}

/** Stage 3. Stops a container. Succeeds if it has already stopped or does not exist. */
export async function stopContainer(
  docker: DockerClient,
  containerId: string,
  timeout: number,
): Promise<void> {
  throw new Error("not written yet: stopContainer");
}

/** Stage 3. Removes a container, even a running one. */
export async function removeContainer(docker: DockerClient, containerId: string): Promise<void> {
  throw new Error("not written yet: removeContainer");
}

/** Stage 3. Stops everything in the sandbox. */
export async function stopPodSandbox(docker: DockerClient, podSandboxId: string): Promise<void> {
  throw new Error("not written yet: stopPodSandbox");
}

/** Stage 3. Removes everything in the sandbox. */
export async function removePodSandbox(docker: DockerClient, podSandboxId: string): Promise<void> {
  throw new Error("not written yet: removePodSandbox");
}
