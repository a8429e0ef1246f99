import type { Container, Pod } from "@reconcile/api";
import { computeInitActions } from "./init_containers";
import type { Probes } from "./probe_results";
import { restartPolicyOf, shouldContainerBeRestarted } from "./restarts";
import { newestContainer, type RuntimeStatus } from "./runtime_status";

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

/** Stage 2. Compares the pod's spec with the runtime's state, and returns the actions to take. */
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
  throw new Error("not written yet: computePodActions");
}
