import type { Container, Pod } from "@reconcile/api";
import type { PodActions } from "./actions";
import type { ImageManager } from "./images";
import { containerConfigOf, sandboxConfigOf } from "./pod_config";
import type { CrashLoopBackOff } from "./restarts";
import { newestContainer, type RuntimeStatus } from "./runtime_status";
import { crashLoopError, isStartError, type StartError } from "./start_error";
import { gracePeriodOf, killPod, stopContainer, type Killer } from "./termination";

/** The services that the kubelet needs to run pods. */
export interface NodeServices extends Killer {
  readonly images: ImageManager;
  readonly backOff: CrashLoopBackOff;
}

/**
 * Stage 7. Does what `computePodActions` has decided (pkg/kubelet/kuberuntime/kuberuntime_manager.go, SyncPod). Returns why containers could not be
 * started, by their names.
 */
export async function syncPod(
  pod: Pod,
  status: RuntimeStatus,
  actions: PodActions,
  node: NodeServices,
): Promise<Map<string, StartError>> {
  const { initContainers = [], containers = [], ephemeralContainers = [] } = pod.spec ?? {};
  const { runtime } = node;
  if (actions.killPod) await killPod(pod, status, node);
  else await killContainers(pod, status, actions, node);

  let { sandboxId } = actions;
  if (actions.createSandbox)
    sandboxId = await runtime.runPodSandbox(sandboxConfigOf(pod, actions.attempt));

  const errors = new Map<string, StartError>();
  for (const container of [
    ...actions.ephemeralContainersToStart.map((i) => ephemeralContainers[i]),
    ...actions.initContainersToStart.map((i) => initContainers[i]),
    ...actions.containersToStart.map((i) => containers[i]),
  ]) {
    if (container === undefined) continue;
    try {
      await startContainer(pod, container, status, sandboxId, node);
    } catch (error) {
      // One container that cannot start does not keep the others from it.
      if (!isStartError(error)) throw error;
      errors.set(container.name, error);
    }
  }
  return errors;
}

async function killContainers(
  pod: Pod,
  { containers }: RuntimeStatus,
  { containersToKill }: PodActions,
  node: NodeServices,
): Promise<void> {
  const specs = [...(pod.spec?.initContainers ?? []), ...(pod.spec?.containers ?? [])];
  await Promise.all(
    containersToKill.map(({ id, reason }) => {
      const name = containers.find((container) => container.id === id)?.name;
      const container = specs.find((spec) => spec.name === name);
      const deadline = node.clock.now() + gracePeriodOf(pod, container, reason);
      return stopContainer(id, container, deadline, node);
    }),
  );
}

async function startContainer(
  pod: Pod,
  container: Container,
  status: RuntimeStatus,
  sandboxId: string,
  { runtime, images, backOff }: NodeServices,
): Promise<void> {
  const ended = status.containers.find(
    ({ name, state }) => name === container.name && state === "exited",
  );
  const delay = backOff.delay(`${pod.metadata?.uid}_${container.name}`, ended?.finishedAt);
  if (delay > 0) throw crashLoopError(pod, container, delay);
  await images.ensureImageExists(pod, container);

  const attempt = (newestContainer(status, container.name)?.restartCount ?? -1) + 1;
  const config = containerConfigOf(pod, container, attempt);
  const id = await runtime.createContainer(sandboxId, config, sandboxConfigOf(pod));
  await runtime.startContainer(id);
}
