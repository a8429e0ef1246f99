import type { Container, ContainerState, ContainerStatus, Pod } from "@reconcile/api";
import { isSidecar } from "./init_containers";
import type { Probes } from "./probe_results";
import { shouldContainerBeRestarted } from "./restarts";
import { newestContainer, type RuntimeContainer, type RuntimeStatus } from "./runtime_status";
import { timestamp } from "./timestamp";

/**
 * Converts the runtime's container states to the API's container statuses
 * (pkg/kubelet/kubelet_pods.go, convertToAPIContainerStatuses). Given. Most of this file handles
 * containers that the runtime has already removed.
 */

/**
 * The most recent start error of each container, keyed by container name, such as
 * `CrashLoopBackOff` or `ErrImagePull`.
 */
export type StartErrors = ReadonlyMap<
  string,
  { readonly reason: string; readonly message: string }
>;

export interface ContainerStatusesInput {
  readonly pod: Pod;
  readonly list: "initContainers" | "containers" | "ephemeralContainers";
  readonly runtime: RuntimeStatus;
  /** The previously reported statuses. */
  readonly previous: readonly ContainerStatus[];
  readonly startErrors?: StartErrors;
}

export function containerStatuses(input: ContainerStatusesInput): ContainerStatus[] {
  const { pod, list } = input;
  return (pod.spec?.[list] ?? []).map((container) => statusOf(container, input));
}

function statusOf(container: Container, input: ContainerStatusesInput): ContainerStatus {
  const { runtime, previous } = input;
  const before = previous.find(({ name }) => name === container.name);
  const [newest, last] = runtime.containers.filter(({ name }) => name === container.name);
  const status =
    newest === undefined ? forgotten(container, before, input) : reported(newest, last, before);
  return withStartError(container, status, input);
}

function reported(
  newest: RuntimeContainer,
  last: RuntimeContainer | undefined,
  before: ContainerStatus | undefined,
): ContainerStatus {
  const lost = newest.state === "unknown" && before?.state?.running !== undefined;
  const state = lost ? { terminated: unlocated } : stateOf(newest);
  const containerID = idOf(newest);
  const lastState =
    last !== undefined
      ? stateOf(last)
      : before?.state?.terminated && before.containerID !== containerID
        ? { terminated: before.state.terminated }
        : before?.lastState;
  return {
    name: newest.name,
    state,
    ...(lastState?.terminated && { lastState }),
    ready: false,
    restartCount: restartCountOf(newest, before, lost),
    image: newest.image,
    imageID: newest.imageRef,
    containerID,
  };
}

/**
 * The runtime's count can drop when it removes old containers, but the reported count must never
 * decrease.
 */
function restartCountOf(
  { state, restartCount }: RuntimeContainer,
  before: ContainerStatus | undefined,
  lost: boolean,
): number {
  const published = before?.restartCount ?? 0;
  const replaced =
    state === "running" && before?.state?.terminated !== undefined && published >= restartCount;
  return lost || replaced ? published + 1 : Math.max(published, restartCount);
}

/** Returns the status of a container that the runtime has removed or never created. */
function forgotten(
  container: Container,
  before: ContainerStatus | undefined,
  { pod, list, runtime }: ContainerStatusesInput,
): ContainerStatus {
  if (list === "initContainers" && !isSidecar(container) && hasRegularContainer(pod, runtime))
    return { ...waiting(container, pod, before), state: { terminated: completed } };
  if (before?.state?.terminated !== undefined) return before;
  const status = waiting(container, pod, before);
  if (before?.state?.running === undefined || status.lastState?.terminated) return status;
  return {
    ...status,
    lastState: { terminated: unlocated },
    restartCount: status.restartCount + (pod.metadata?.deletionTimestamp === undefined ? 1 : 0),
  };
}

function waiting(
  { name, image = "" }: Container,
  pod: Pod,
  before: ContainerStatus | undefined,
): ContainerStatus {
  const reason = pod.spec?.initContainers?.length ? "PodInitializing" : "ContainerCreating";
  return {
    name,
    state: { waiting: { reason } },
    ...(before?.lastState && { lastState: before.lastState }),
    ready: false,
    restartCount: before?.restartCount ?? 0,
    image,
    imageID: "",
  };
}

/** Reports a container that failed to start as waiting, with the error as the reason. */
function withStartError(
  container: Container,
  status: ContainerStatus,
  { pod, list, runtime, startErrors }: ContainerStatusesInput,
): ContainerStatus {
  const newest = newestContainer(runtime, container.name);
  const error = startErrors?.get(container.name);
  const done = list === "initContainers" && newest?.state === "exited" && newest.exitCode === 0;
  if (error === undefined || done || !shouldContainerBeRestarted(container, pod, runtime))
    return status;
  return {
    ...status,
    ...(status.state?.terminated && { lastState: status.state }),
    state: { waiting: { reason: error.reason, message: error.message } },
  };
}

const unlocated = {
  exitCode: 137,
  reason: "ContainerStatusUnknown",
  message: "The container could not be located when the pod was terminated",
};

const completed = { exitCode: 0, reason: "Completed" };

function stateOf(container: RuntimeContainer): ContainerState {
  const startedAt = timestamp(container.startedAt);
  switch (container.state) {
    case "running":
      return { running: { startedAt } };
    case "exited": {
      const { exitCode, finishedAt } = container;
      const reason = exitCode === 0 ? "Completed" : "Error";
      return {
        terminated: {
          exitCode,
          reason,
          startedAt,
          finishedAt: timestamp(finishedAt),
          containerID: idOf(container),
        },
      };
    }
    default:
      return { waiting: {} };
  }
}

function idOf({ id }: RuntimeContainer): string {
  return `containerd://${id}`;
}

function hasRegularContainer({ spec }: Pod, runtime: RuntimeStatus): boolean {
  return (spec?.containers ?? []).some(({ name }) => {
    const state = newestContainer(runtime, name)?.state;
    return state !== undefined && state !== "unknown";
  });
}

/**
 * Sets `started` and `ready` from the probe results (pkg/kubelet/prober/prober_manager.go,
 * UpdatePodStatus).
 */
export function withProbeResults(
  pod: Pod,
  status: ContainerStatus,
  probes: Probes,
): ContainerStatus {
  const { initContainers = [], containers = [] } = pod.spec ?? {};
  const init = initContainers.find(({ name }) => name === status.name);
  const container = init ?? containers.find(({ name }) => name === status.name);
  if (init !== undefined && !isSidecar(init)) {
    const ready = status.state?.terminated?.exitCode === 0;
    return { ...status, ready, started: status.state?.running !== undefined };
  }
  const id = status.containerID ?? "";
  const running = status.state?.running !== undefined;
  const started =
    running && (container?.startupProbe === undefined || probes.startup.get(id) === "success");
  const ready =
    started && (container?.readinessProbe === undefined || probes.readiness.get(id) === "success");
  return { ...status, started, ready };
}
