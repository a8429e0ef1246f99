import type { Container, Pod } from "@reconcile/api";
import { computeInitActions } from "./init_containers";
import type { Probes } from "./probe_results";
import { restartPolicyOf, shouldContainerBeRestarted } from "./restarts";
import { newestContainer, type RuntimeContainer, type RuntimeStatus } from "./runtime_status";

/** The reason for stopping a container. */
export type KillReason = "changed" | "liveness" | "startup" | "unknown";

export interface ContainerToKill {
  readonly id: string;
  readonly reason: KillReason;
}

/**
 * The actions that the kubelet should take for a pod. Containers to start are identified by their
 * index in the pod's spec.
 */
export interface PodActions {
  /** Stop all containers and the sandbox. */
  readonly killPod: boolean;
  readonly createSandbox: boolean;
  /** The id of the newest sandbox, or "" if there is none. */
  readonly sandboxId: string;
  /**
   * The attempt number of the sandbox that the pod should use. It goes up by one with each new
   * sandbox.
   */
  readonly attempt: number;
  readonly initContainersToStart: readonly number[];
  readonly containersToStart: readonly number[];
  readonly ephemeralContainersToStart: readonly number[];
  readonly containersToKill: readonly ContainerToKill[];
}

export interface SandboxChange {
  /** The pod needs a new sandbox. */
  readonly changed: boolean;
  readonly attempt: number;
  readonly sandboxId: string;
  /** A human-readable reason, or "" if the sandbox is usable. */
  readonly reason: string;
}

/** Given. Whether the pod needs a new sandbox. */
export function podSandboxChanged(pod: Pod, { sandboxes }: RuntimeStatus): SandboxChange {
  const [newest] = sandboxes;
  if (newest === undefined)
    return { changed: true, attempt: 0, sandboxId: "", reason: "no pod sandbox exists" };
  const reason = faultOf(pod, sandboxes);
  return {
    changed: reason !== "",
    attempt: reason === "" ? newest.attempt : newest.attempt + 1,
    sandboxId: newest.id,
    reason,
  };
}

function faultOf(pod: Pod, sandboxes: RuntimeStatus["sandboxes"]): string {
  const [newest] = sandboxes;
  const hostNetwork = pod.spec?.hostNetwork ?? false;
  if (sandboxes.filter(({ state }) => state === "ready").length > 1)
    return "multiple pod sandboxes are ready and need to be reconciled";
  if (newest?.state !== "ready") return "pod sandbox is not ready";
  if (newest.hostNetwork !== hostNetwork)
    return "network namespace mode changed and sandbox needs to be recreated";
  if (!hostNetwork && newest.ip === "") return "pod sandbox has no IP address";
  return "";
}

/** Given. Compares the pod's spec with the runtime's state, and returns the actions to take. */
export function computePodActions(pod: Pod, status: RuntimeStatus, probes: Probes): PodActions {
  const { changed, attempt, sandboxId } = podSandboxChanged(pod, status);
  const nothing: PodActions = {
    killPod: changed,
    createSandbox: changed,
    sandboxId,
    attempt,
    initContainersToStart: [],
    containersToStart: [],
    ephemeralContainersToStart: [],
    containersToKill: [],
  };
  if (changed) return { ...nothing, ...startAnew(pod, status, attempt) };

  const ephemeralContainersToStart = indexesOf(
    pod.spec?.ephemeralContainers,
    ({ name }) => newestContainer(status, name) === undefined,
  );
  const init = computeInitActions(pod, status, probes);
  const actions: PodActions = {
    ...nothing,
    killPod: init.failed,
    initContainersToStart: init.toStart,
    ephemeralContainersToStart,
    containersToKill: init.toKill,
  };
  return init.initialized && !init.failed ? withContainers(actions, pod, status, probes) : actions;
}

/**
 * Given. Returns the actions for a new sandbox. Everything starts over, except for work that has
 * finished.
 */
function startAnew(pod: Pod, status: RuntimeStatus, attempt: number): Partial<PodActions> {
  const ran = status.containers.length > 0;
  if (pod.spec?.restartPolicy === "Never" && attempt !== 0 && ran) return { createSandbox: false };
  const containersToStart = indexesOf(pod.spec?.containers, (container) => {
    const newest = newestContainer(status, container.name);
    const succeeded = newest?.state === "exited" && newest.exitCode === 0;
    return !(succeeded && restartPolicyOf(container, pod) === "OnFailure");
  });
  if (containersToStart.length === 0) return { createSandbox: false };
  return (pod.spec?.initContainers ?? []).length > 0
    ? { initContainersToStart: [0] }
    : { containersToStart };
}

/** Given. Adds the actions for the regular containers to those for the init containers. */
function withContainers(
  actions: PodActions,
  pod: Pod,
  status: RuntimeStatus,
  probes: Probes,
): PodActions {
  const { finished, toStart, toKill } = computeContainerActions(pod, status, probes);
  return {
    ...actions,
    killPod: finished,
    // Sidecars alone do not keep a pod alive.
    initContainersToStart: finished ? [] : actions.initContainersToStart,
    containersToStart: toStart,
    containersToKill: [...actions.containersToKill, ...toKill],
  };
}

interface ContainerActions {
  /** True if no regular container will keep running or be started. */
  readonly finished: boolean;
  /** Indexes into the pod's `containers`, in ascending order. */
  readonly toStart: readonly number[];
  readonly toKill: readonly ContainerToKill[];
}

/**
 * Stage 2. Returns the regular containers to start in a usable sandbox, and whether the pod is
 * finished. Stage 3 adds the containers to stop.
 */
function computeContainerActions(
  pod: Pod,
  status: RuntimeStatus,
  probes: Probes,
): ContainerActions {
  throw new Error("not written yet: computeContainerActions");
}

function indexesOf<T>(list: readonly T[] | undefined, wanted: (item: T) => boolean): number[] {
  return (list ?? []).flatMap((item, i) => (wanted(item) ? [i] : []));
}
