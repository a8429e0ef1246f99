import type { ImageService, Pod, RuntimeService } from "@reconcile/api";
import { containerConfigOf, sandboxConfigOf } from "./pod_config";

/**
 * Runs a pod in the same order as the kubelet (pkg/kubelet/kuberuntime, SyncPod). It starts the
 * sandbox. Then, for each container, it pulls the image if it is missing (`IfNotPresent`), creates
 * the container, and starts it.
 */
export async function runPod(
  runtime: RuntimeService,
  images: ImageService,
  pod: Pod,
): Promise<string> {
  const sandboxConfig = sandboxConfigOf(pod);
  const podSandboxId = await runtime.runPodSandbox(sandboxConfig);
  for (const container of pod.spec?.containers ?? []) {
    const config = containerConfigOf(pod, container);
    if ((await images.imageStatus(config.image)) === undefined)
      await images.pullImage(config.image);
    const id = await runtime.createContainer(podSandboxId, config, sandboxConfig);
    await runtime.startContainer(id);
  }
  return podSandboxId;
}

/**
 * Stops a pod's containers, and then its sandbox (killPodWithSyncResult). The containers stop in
 * parallel, because they share one grace period.
 */
export async function killPod(
  runtime: RuntimeService,
  podSandboxId: string,
  gracePeriod: number,
): Promise<void> {
  const containers = await runtime.listContainers({ podSandboxId });
  await Promise.all(containers.map(({ id }) => runtime.stopContainer(id, gracePeriod)));
  await runtime.stopPodSandbox(podSandboxId);
}
