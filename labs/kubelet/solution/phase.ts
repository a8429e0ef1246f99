import type { Container, ContainerStatus, Pod, PodPhase } from "@reconcile/api";
import { isSidecar } from "./init_containers";
import { isStaticPod } from "./static_pods";
import { restartsAfter } from "./restarts";

/** The parts of a container's status that affect the pod's phase. */
interface Progress {
  /** `stopped`: it has ended at least once, and does not run now. */
  readonly is: "unknown" | "waiting" | "running" | "stopped";
  readonly exitCode: number;
  readonly started: boolean;
}

export interface PhaseFacts {
  /**
   * True if the pod is being deleted or was evicted, so none of its containers will be started
   * again.
   */
  readonly terminal: boolean;
  /** A regular container has been started in the present sandbox. */
  readonly initialized: boolean;
}

/** Stage 5. The pod's phase, from the statuses of all its containers (pkg/kubelet/kubelet_pods.go, getPhase). */
export function getPhase(
  pod: Pod,
  statuses: readonly ContainerStatus[],
  { terminal, initialized }: PhaseFacts,
): PodPhase {
  const { initContainers = [], containers = [] } = pod.spec ?? {};
  const progress = (container: Container) =>
    progressOf(statuses.find(({ name }) => name === container.name));
  const restarts = (container: Container) =>
    restartsAfter(progress(container).exitCode, container, pod);
  const init = initContainers.filter((container) => !isSidecar(container));
  const sidecars = initContainers.filter(isSidecar);
  const lasting = [...sidecars, ...containers].map(progress);

  const failed = (container: Container) =>
    progress(container).exitCode !== 0 && !restarts(container);
  if (init.some(failed)) return "Failed";
  if (init.some((container) => progress(container).is !== "stopped")) return "Pending";
  if (lasting.some(({ is }) => is === "unknown" || is === "waiting")) return "Pending";
  const starting = sidecars.map(progress).some(({ is, started }) => is === "running" && !started);
  if (starting && !initialized) return "Pending";
  if (lasting.some(({ is }) => is === "running")) return "Running";

  // Only what has stopped is left. Sidecars do not count here.
  if (containers.length === 0) return "Pending";
  const final = terminal && !isStaticPod(pod);
  if (!final && containers.some(restarts)) return "Running";
  return containers.every((container) => progress(container).exitCode === 0)
    ? "Succeeded"
    : "Failed";
}

function progressOf(status: ContainerStatus | undefined): Progress {
  const { state = {}, lastState = {}, started = false } = status ?? {};
  if (state.running) return { is: "running", exitCode: 0, started };
  const ended = state.terminated ?? (state.waiting && lastState.terminated);
  if (ended) return { is: "stopped", exitCode: ended.exitCode, started };
  return { is: state.waiting ? "waiting" : "unknown", exitCode: 0, started };
}

/** A pod's phase, with its reason and message. */
export interface PublishedPhase {
  readonly phase?: PodPhase;
  readonly reason?: string;
  readonly message?: string;
}

/**
 * Stage 5. What is published, after the phase that follows from the containers now, the one published last and the one that the API server has
 * (pkg/kubelet/kubelet_pods.go, generateAPIPodStatus).
 */
export function nextPhase(
  computed: PodPhase,
  previous: PublishedPhase,
  api: PublishedPhase,
): PublishedPhase {
  const end = [api, previous, { phase: computed }].find(({ phase }) => isTerminal(phase));
  const phase = end?.phase ?? computed;
  if (phase !== previous.phase) return { phase };
  const reason = previous.reason || api.reason;
  const message = previous.message || api.message;
  return { phase, ...(reason && { reason }), ...(message && { message }) };
}

/** A pod that has ended stays so. */
export function isTerminal(phase: PodPhase | undefined): boolean {
  return phase === "Succeeded" || phase === "Failed";
}
