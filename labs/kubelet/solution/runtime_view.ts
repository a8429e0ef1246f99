import {
  rpcCodeOf,
  type CRIContainerState,
  type CRIContainerStatus,
  type PodSandboxStatus,
  type RuntimeService,
} from "@reconcile/api";
import { podUidLabel } from "./pod_config";
import type { RuntimeContainer, RuntimeSandbox, RuntimeStatus } from "./runtime_status";

/**
 * Reads one pod's sandboxes and containers from the runtime
 * (pkg/kubelet/kuberuntime/kuberuntime_manager.go, GetPodStatus). Given.
 */
export async function readRuntimeStatus(
  runtime: RuntimeService,
  podUid: string,
): Promise<RuntimeStatus> {
  const filter = { labelSelector: { [podUidLabel]: podUid } };
  const sandboxes = await runtime.listPodSandbox(filter);
  const containers = await runtime.listContainers(filter);
  const sandboxStatuses = await Promise.all(
    sandboxes.map(({ id }) => unlessGone(runtime.podSandboxStatus(id))),
  );
  const containerStatuses = await Promise.all(
    containers.map(async ({ id, podSandboxId }) => {
      const status = await unlessGone(runtime.containerStatus(id));
      return status && containerOf(status, podSandboxId);
    }),
  );
  return {
    sandboxes: sandboxStatuses
      .flatMap((status) => status ?? [])
      .map(sandboxOf)
      .sort((a, b) => b.attempt - a.attempt),
    containers: containerStatuses
      .flatMap((container) => container ?? [])
      .sort((a, b) => b.restartCount - a.restartCount),
  };
}

/** Returns undefined if the sandbox or container was removed after it was listed. */
async function unlessGone<T>(call: Promise<T>): Promise<T | undefined> {
  try {
    return await call;
  } catch (error) {
    if (rpcCodeOf(error) === "NOT_FOUND") return undefined;
    throw error;
  }
}

function sandboxOf({ id, state, metadata, network, linux }: PodSandboxStatus): RuntimeSandbox {
  return {
    id,
    state: state === "SANDBOX_READY" ? "ready" : "notReady",
    attempt: metadata.attempt,
    ip: network.ip,
    hostNetwork: linux?.namespaces.options.network === "NODE",
  };
}

const states: Readonly<Record<CRIContainerState, RuntimeContainer["state"]>> = {
  CONTAINER_CREATED: "created",
  CONTAINER_RUNNING: "running",
  CONTAINER_EXITED: "exited",
  CONTAINER_UNKNOWN: "unknown",
};

function containerOf(status: CRIContainerStatus, sandboxId: string): RuntimeContainer {
  const { id, metadata, state, exitCode, image, imageRef, startedAt, finishedAt } = status;
  return {
    id,
    name: metadata.name,
    sandboxId,
    state: states[state],
    exitCode,
    image: image.image,
    imageRef,
    restartCount: metadata.attempt,
    startedAt,
    finishedAt,
  };
}
