import { DockerError, RpcError, type DockerClient } from "@reconcile/api";
import { listContainers } from "./containers";

/**
 * Translates a Docker call's errors into CRI codes. A 409 usually means that the name is taken.
 * Other conflicts, such as starting a container in a stopped sandbox, get the same code, because
 * the kubelet handles them in the same way.
 */
export async function translated<T>(call: Promise<T>): Promise<T> {
  try {
    return await call;
  } catch (error) {
    if (isStatus(error, 404)) throw new RpcError("NOT_FOUND", error.message);
    if (isStatus(error, 409)) throw new RpcError("ALREADY_EXISTS", error.message);
    throw error;
  }
}

export async function stopContainer(
  docker: DockerClient,
  containerId: string,
  timeout: number,
): Promise<void> {
  await unlessGone(docker.stopContainer(containerId, timeout));
}

export async function removeContainer(docker: DockerClient, containerId: string): Promise<void> {
  await unlessGone(docker.removeContainer(containerId, { force: true }));
}

/**
 * Docker has no concept of a pod, so this stops each container itself. The sandbox container stops
 * last, because it holds the network.
 */
export async function stopPodSandbox(docker: DockerClient, podSandboxId: string): Promise<void> {
  const containers = await listContainers(docker, { podSandboxId });
  await Promise.all(containers.map(({ id }) => stopContainer(docker, id, 0)));
  await stopContainer(docker, podSandboxId, 0);
}

export async function removePodSandbox(docker: DockerClient, podSandboxId: string): Promise<void> {
  const containers = await listContainers(docker, { podSandboxId });
  await Promise.all(containers.map(({ id }) => removeContainer(docker, id)));
  await removeContainer(docker, podSandboxId);
}

/**
 * Ignores a 404, because in the CRI, stopping or removing something that is already gone succeeds.
 * Other errors are rethrown, so that the kubelet retries.
 */
async function unlessGone(call: Promise<void>): Promise<void> {
  try {
    await call;
  } catch (error) {
    if (!isStatus(error, 404)) throw error;
  }
}

function isStatus(error: unknown, statusCode: number): error is DockerError {
  return error instanceof DockerError && error.statusCode === statusCode;
}
