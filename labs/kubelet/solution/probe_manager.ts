import type { Clock, Container, Pod, PodStatus } from "@reconcile/api";
import { ProbeResults, type ProbeResult, type ProbeType, type Probes } from "./probe_results";
import { ProbeWorker } from "./probe_worker";

export interface ProbeManagerOptions {
  readonly clock: Clock;
  readonly podStatus: (pod: Pod) => PodStatus | undefined;
  /** Probes a container over HTTP, gRPC or TCP, or by running a command. */
  readonly probe: (type: ProbeType, pod: Pod, container: Container) => Promise<ProbeResult>;
  /** Called when a probe result changes, so that the pod can be synced. */
  readonly onChange: (podUid: string) => void;
}

interface ProbedPod {
  readonly results: Probes;
  readonly stopped: Set<ProbeType>;
}

const fields = {
  startup: "startupProbe",
  liveness: "livenessProbe",
  readiness: "readinessProbe",
} as const;

/**
 * Runs one worker for each probe of each container on the node
 * (pkg/kubelet/prober/prober_manager.go). Given. It uses your ProbeWorker.
 */
export class ProbeManager {
  readonly #options: ProbeManagerOptions;
  readonly #pods = new Map<string, ProbedPod>();

  constructor(options: ProbeManagerOptions) {
    this.#options = options;
  }

  /** Returns the pod's probe results. The first call starts the pod's probe workers. */
  resultsOf(pod: Pod): Probes {
    const uid = pod.metadata?.uid ?? "";
    const known = this.#pods.get(uid);
    if (known !== undefined) return known.results;
    const results = () => new ProbeResults(() => this.#options.onChange(uid));
    const probed: ProbedPod = {
      results: { startup: results(), liveness: results(), readiness: results() },
      stopped: new Set(),
    };
    this.#pods.set(uid, probed);
    const { initContainers = [], containers = [] } = pod.spec ?? {};
    for (const container of [...initContainers, ...containers])
      for (const type of ["startup", "readiness", "liveness"] as const)
        if (container[fields[type]] !== undefined) void this.#run(type, pod, container, probed);
    return probed.results;
  }

  /**
   * Stops the liveness and startup probes, so that a container is not restarted while it shuts
   * down.
   */
  stopLivenessAndStartup({ metadata }: Pod): void {
    const probed = this.#pods.get(metadata?.uid ?? "");
    probed?.stopped.add("liveness").add("startup");
  }

  remove(uid: string): void {
    this.#pods.get(uid)?.stopped.add("liveness").add("startup").add("readiness");
    this.#pods.delete(uid);
  }

  async #run(
    type: ProbeType,
    pod: Pod,
    container: Container,
    { results, stopped }: ProbedPod,
  ): Promise<void> {
    const { clock, podStatus, probe } = this.#options;
    const worker = new ProbeWorker({
      type,
      pod,
      container,
      clock,
      podStatus: () => podStatus(pod),
      probe: () => probe(type, pod, container),
      results: results[type],
    });
    const period = (container[fields[type]]?.periodSeconds ?? 10) * 1_000;
    while (!stopped.has(type) && (await worker.doProbe())) await clock.sleep(period);
    worker.stop();
  }
}
