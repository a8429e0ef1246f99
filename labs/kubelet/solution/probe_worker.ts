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

/** The results that a container has before its first probe. */
const initialResults: Readonly<Record<ProbeType, ProbeResult>> = {
  startup: "unknown",
  liveness: "success",
  readiness: "failure",
};

const probeFields = {
  startup: "startupProbe",
  liveness: "livenessProbe",
  readiness: "readinessProbe",
} as const;

/**
 * Stage 5. Runs one probe of one container, across all of the container's restarts
 * (pkg/kubelet/prober/worker.go).
 */
export class ProbeWorker {
  /** While true, probing is paused until the container is replaced. */
  onHold = false;
  /** The number of consecutive probes with the same outcome. */
  resultRun = 0;
  #lastResult: ProbeResult | undefined;
  #containerId = "";
  readonly #options: ProbeWorkerOptions;
  readonly #probe: Probe;

  constructor(options: ProbeWorkerOptions) {
    this.#options = options;
    this.#probe = options.container[probeFields[options.type]] ?? {};
  }

  /** Called once per probe period. Returns whether to keep probing. */
  async doProbe(): Promise<boolean> {
    const { type, pod, container, results } = this.#options;
    const status = this.#options.podStatus();
    if (status === undefined) return true;
    if (status.phase === "Failed" || status.phase === "Succeeded") return false;
    const seen = statusOf(status, container.name);
    if (!seen?.containerID) return true;

    if (seen.containerID !== this.#containerId) {
      this.stop();
      this.#containerId = seen.containerID;
      results.set(this.#containerId, initialResults[type]);
      this.onHold = false;
    }
    if (this.onHold) return true;
    if (seen.state?.running === undefined) {
      results.set(this.#containerId, "failure");
      const ended = seen.state?.terminated;
      return ended === undefined || restartsAfter(ended.exitCode, container, pod);
    }
    if (pod.metadata?.deletionTimestamp !== undefined && type !== "readiness") {
      results.set(this.#containerId, "success");
      return false;
    }
    if (this.#isTooEarly(seen) || (seen.started ?? false) === (type === "startup")) return true;
    this.#take(await this.#options.probe());
    return true;
  }

  /** Removes the stored result for the current container. */
  stop(): void {
    if (this.#containerId !== "") this.#options.results.remove(this.#containerId);
  }

  #isTooEarly({ state }: ContainerStatus): boolean {
    const ran = this.#options.clock.now() - timeOf(state?.running?.startedAt ?? "");
    return Math.floor(ran / 1_000) < (this.#probe.initialDelaySeconds ?? 0);
  }

  /** Stores an outcome once it has occurred enough times in a row. */
  #take(result: ProbeResult): void {
    const { type, results } = this.#options;
    const { failureThreshold = 3, successThreshold = 1 } = this.#probe;
    this.resultRun = result === this.#lastResult ? this.resultRun + 1 : 1;
    this.#lastResult = result;
    if (this.resultRun < (result === "failure" ? failureThreshold : successThreshold)) return;
    results.set(this.#containerId, result);
    // Stop probing a container that is about to be restarted, or whose startup probe has a result.
    if (type === "startup" || (type === "liveness" && result === "failure")) {
      this.onHold = true;
      this.resultRun = 0;
    }
  }
}

function statusOf(
  { containerStatuses = [], initContainerStatuses = [] }: PodStatus,
  name: string,
): ContainerStatus | undefined {
  return [...containerStatuses, ...initContainerStatuses].find((status) => status.name === name);
}
