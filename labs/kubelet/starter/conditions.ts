import type { Container, ContainerStatus, Pod, PodCondition, PodPhase } from "@reconcile/api";
import { podSandboxChanged } from "./actions";
import { isSidecar } from "./init_containers";
import type { RuntimeStatus } from "./runtime_status";

/** The statuses of both init and regular containers, or undefined if they are not known yet. */
export type KnownStatuses = readonly ContainerStatus[] | undefined;

/**
 * Stage 7. Returns the `ContainersReady` condition: whether all regular containers and sidecars are
 * ready.
 */
export function containersReadyCondition(
  pod: Pod,
  statuses: KnownStatuses,
  phase: PodPhase,
): PodCondition {
  // This placeholder is enough for the sync loop.
  return { type: "ContainersReady", status: "Unknown" };
}

/**
 * Stage 7. Returns the `Ready` condition, which decides whether Services send traffic to the pod.
 */
export function readyCondition(
  pod: Pod,
  statuses: KnownStatuses,
  phase: PodPhase,
  conditions: readonly PodCondition[],
): PodCondition {
  // This placeholder is enough for the sync loop.
  return { type: "Ready", status: "Unknown" };
}

/** Stage 7. Returns the `Initialized` condition: whether initialization is complete. */
export function initializedCondition(
  pod: Pod,
  statuses: KnownStatuses,
  phase: PodPhase,
): PodCondition {
  // This placeholder is enough for the sync loop.
  return { type: "Initialized", status: "Unknown" };
}

/**
 * Given. Returns the `PodReadyToStartContainers` condition: whether the pod has a sandbox with a
 * network.
 */
export function readyToStartContainersCondition(pod: Pod, status: RuntimeStatus): PodCondition {
  const type = "PodReadyToStartContainers";
  const { changed, reason } = podSandboxChanged(pod, status);
  return changed ? isFalse(type, "PodSandboxNotReady", reason) : isTrue(type);
}

/**
 * Given. Returns the names of the containers that have no status (`unknown`), and of those that
 * fail `isMet` (`unmet`).
 */
function sortOut(
  containers: readonly Container[],
  statuses: readonly ContainerStatus[],
  isMet: (container: Container, status: ContainerStatus) => boolean,
): { unknown: string[]; unmet: string[] } {
  const unknown: string[] = [];
  const unmet: string[] = [];
  for (const container of containers) {
    const status = statuses.find(({ name }) => name === container.name);
    if (status === undefined) unknown.push(container.name);
    else if (!isMet(container, status)) unmet.push(container.name);
  }
  return { unknown, unmet };
}

/**
 * Given. Formats `{ unready: ["app", "proxy"] }` as `containers with unready status: [app proxy]`.
 */
function messageOf(names: Readonly<Record<string, readonly string[]>>): string {
  return Object.entries(names)
    .filter(([, list]) => list.length > 0)
    .map(([what, list]) => `containers with ${what} status: [${list.join(" ")}]`)
    .join(", ");
}

function isTrue(type: string, reason?: string): PodCondition {
  return { type, status: "True", ...(reason !== undefined && { reason }) };
}

function isFalse(type: string, reason: string, message?: string): PodCondition {
  return { type, status: "False", reason, ...(message !== undefined && { message }) };
}
