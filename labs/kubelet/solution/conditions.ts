import type { Container, ContainerStatus, Pod, PodCondition, PodPhase } from "@reconcile/api";
import { podSandboxChanged } from "./actions";
import { isSidecar } from "./init_containers";
import type { RuntimeStatus } from "./runtime_status";

/** The statuses of both init and regular containers, or undefined if they are not known yet. */
export type KnownStatuses = readonly ContainerStatus[] | undefined;

/** Stage 6. Every container that is to run is ready (pkg/kubelet/status/generate.go, for all of this file). */
export function containersReadyCondition(
  pod: Pod,
  statuses: KnownStatuses,
  phase: PodPhase,
): PodCondition {
  const type = "ContainersReady";
  if (statuses === undefined) return isFalse(type, "UnknownContainerStatuses");
  const { initContainers = [], containers = [] } = pod.spec ?? {};
  const { unknown, unmet } = sortOut(
    [...initContainers.filter(isSidecar), ...containers],
    statuses,
    (_, { ready }) => ready,
  );
  if (phase === "Failed") return isFalse(type, "PodFailed");
  if (phase === "Succeeded" && unknown.length === 0) return isFalse(type, "PodCompleted");
  const message = messageOf({ unknown, unready: unmet });
  return message === "" ? isTrue(type) : isFalse(type, "ContainersNotReady", message);
}

/**
 * Stage 6. Returns the `Ready` condition, which decides whether Services send traffic to the pod.
 */
export function readyCondition(
  pod: Pod,
  statuses: KnownStatuses,
  phase: PodPhase,
  conditions: readonly PodCondition[],
): PodCondition {
  const type = "Ready";
  const containersReady = containersReadyCondition(pod, statuses, phase);
  if (containersReady.status !== "True") return { ...containersReady, type };
  const problems = (pod.spec?.readinessGates ?? []).flatMap(({ conditionType }) => {
    const condition = conditions.find((one) => one.type === conditionType);
    if (condition === undefined)
      return `corresponding condition of pod readiness gate "${conditionType}" does not exist.`;
    return condition.status === "True"
      ? []
      : `the status of pod readiness gate "${conditionType}" is not "True", but ${condition.status}`;
  });
  return problems.length === 0
    ? isTrue(type)
    : isFalse(type, "ReadinessGatesNotReady", problems.join(", "));
}

/** Stage 6. Returns the `Initialized` condition: whether initialization is complete. */
export function initializedCondition(
  pod: Pod,
  statuses: KnownStatuses,
  phase: PodPhase,
): PodCondition {
  const type = "Initialized";
  const { initContainers = [], containers = [] } = pod.spec ?? {};
  if (statuses === undefined && initContainers.length > 0)
    return isFalse(type, "UnknownContainerStatuses");
  const { unknown, unmet } = sortOut(initContainers, statuses ?? [], (container, status) =>
    isSidecar(container) ? status.started === true : status.ready,
  );
  if (phase === "Succeeded" && unknown.length === 0) return isTrue(type, "PodCompleted");
  // A regular container that was started is proof enough, also while sidecars restart.
  const started = (statuses ?? []).some(
    ({ name, state }) =>
      containers.some((container) => container.name === name) &&
      (state?.running ?? state?.terminated) !== undefined,
  );
  const message = messageOf({ unknown, incomplete: unmet });
  return started || message === ""
    ? isTrue(type)
    : isFalse(type, "ContainersNotInitialized", message);
}

/** The pod has a sandbox with a network, so that containers can be started in it. */
export function readyToStartContainersCondition(pod: Pod, status: RuntimeStatus): PodCondition {
  const type = "PodReadyToStartContainers";
  const { changed, reason } = podSandboxChanged(pod, status);
  return changed ? isFalse(type, "PodSandboxNotReady", reason) : isTrue(type);
}

/** Names of containers without a status, and of those whose status is not good enough. */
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

/** `containers with unready status: [app proxy]` */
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
