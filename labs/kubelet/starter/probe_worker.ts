import type { Clock, Container, ContainerStatus, Pod, PodStatus, Probe } from "@reconcile/api";
import type { ProbeResult, ProbeResults, ProbeType } from "./probe_results";
import { restartsAfter } from "./restarts";
import { timeOf } from "./timestamp";

export interface ProbeWorkerOptions {
  readonly type: ProbeType;
  readonly pod: Pod;
  readonly container: Container;
  readonly clock: Clock;
  /** Returns the pod's most recently computed status, or undefined if there is none yet. */
  readonly podStatus: () => PodStatus | undefined;
  /** Runs the probe against the container once. */
  readonly probe: () => Promise<ProbeResult>;
  readonly results: ProbeResults;
}

const probeFields = {
  startup: "startupProbe",
  liveness: "livenessProbe",
  readiness: "readinessProbe",
} as const;

/** Stage 5. Runs one probe of one container. The same worker is used across container restarts. */
export class ProbeWorker {
  /** While true, probing is paused until the container is replaced. */
  onHold = false;
  /** The number of consecutive probes with the same outcome. */
  resultRun = 0;
  #containerId = "";
  readonly #options: ProbeWorkerOptions;
  readonly #probe: Probe;

  constructor(options: ProbeWorkerOptions) {
    this.#options = options;
    this.#probe = options.container[probeFields[options.type]] ?? {};
  }

  /** Called once per probe period. Returns whether to keep probing. */
  async doProbe(): Promise<boolean> {
    throw new Error("not written yet: ProbeWorker.doProbe");
  }

  /** Removes the stored result for the current container. */
  stop(): void {
    if (this.#containerId !== "") this.#options.results.remove(this.#containerId);
  }

  /** Whether the container has been running for less than `initialDelaySeconds`. */
  #isTooEarly({ state }: ContainerStatus): boolean {
    const ran = this.#options.clock.now() - timeOf(state?.running?.startedAt ?? "");
    return Math.floor(ran / 1_000) < (this.#probe.initialDelaySeconds ?? 0);
  }
}

/** Finds a container's status by name. */
function statusOf(
  { containerStatuses = [], initContainerStatuses = [] }: PodStatus,
  name: string,
): ContainerStatus | undefined {
  return [...containerStatuses, ...initContainerStatuses].find((status) => status.name === name);
}
