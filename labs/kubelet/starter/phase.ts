import type { Container, ContainerStatus, Pod, PodPhase } from "@reconcile/api";
import { isSidecar } from "./init_containers";
import { restartsAfter } from "./restarts";
import { isStaticPod } from "./static_pods";

/** The parts of a container's status that affect the pod's phase. */
interface Progress {
  /** `stopped` means that the container has exited at least once and is not running now. */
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
  /** True if a regular container has been started in the current sandbox. */
  readonly initialized: boolean;
}

/**
 * Stage 6. Computes the pod's phase from its container statuses. The placeholder below knows only
 * two phases, which is enough for the sync loop.
 */
export function getPhase(
  pod: Pod,
  statuses: readonly ContainerStatus[],
  { terminal, initialized }: PhaseFacts,
): PodPhase {
  const mayFinish = terminal || (pod.spec?.restartPolicy ?? "Always") !== "Always";
  const hasSucceeded = statuses.every(({ state }) => state?.terminated?.exitCode === 0);
  return mayFinish && hasSucceeded ? "Succeeded" : "Running";
}

/** Given. Reduces a container's status to a `Progress`. */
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
 * Stage 6. Chooses the phase to report. `computed` comes from `getPhase`, `previous` is the
 * kubelet's last report, and `api` is the API server's copy. The placeholder below is enough for
 * the sync loop.
 */
export function nextPhase(
  computed: PodPhase,
  previous: PublishedPhase,
  api: PublishedPhase,
): PublishedPhase {
  return { phase: previous.phase === "Succeeded" ? previous.phase : computed };
}

/** Whether the phase is terminal. A pod never leaves a terminal phase. */
export function isTerminal(phase: PodPhase | undefined): boolean {
  return phase === "Succeeded" || phase === "Failed";
}
