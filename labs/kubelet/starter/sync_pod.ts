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
 * Stage 8. Carries out the actions from `computePodActions`. From Stage 9 on, it returns the start
 * errors, keyed by container name.
 */
export async function syncPod(
  pod: Pod,
  status: RuntimeStatus,
  actions: PodActions,
  node: NodeServices,
): Promise<Map<string, StartError>> {
  throw new Error("not written yet: syncPod");
}

/** Given. Stops the containers in `containersToKill`. */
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

/** Stage 8. Creates and starts one container. Throws a StartError if it cannot start yet. */
async function startContainer(
  pod: Pod,
  container: Container,
  status: RuntimeStatus,
  sandboxId: string,
  { runtime, images, backOff }: NodeServices,
): Promise<void> {
  throw new Error("not written yet: startContainer");
}
