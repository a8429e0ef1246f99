/** Stores probe results for the rest of the kubelet to read (pkg/kubelet/prober/results). Given. */

export type ProbeType = "startup" | "liveness" | "readiness";
export type ProbeResult = "success" | "failure" | "unknown";

/** The latest result of one type of probe, for each container id. */
export class ProbeResults {
  readonly #results = new Map<string, ProbeResult>();
  readonly #onChange: (containerId: string, result: ProbeResult) => void;

  /** @param onChange called when a result is new or has changed */
  constructor(onChange: (containerId: string, result: ProbeResult) => void = () => {}) {
    this.#onChange = onChange;
  }

  /** Returns undefined if the container has no such probe, or the probe has not run yet. */
  get(containerId: string): ProbeResult | undefined {
    return this.#results.get(bareId(containerId));
  }

  set(containerId: string, result: ProbeResult): void {
    if (this.get(containerId) === result) return;
    this.#results.set(bareId(containerId), result);
    this.#onChange(containerId, result);
  }

  remove(containerId: string): void {
    this.#results.delete(bareId(containerId));
  }
}

/**
 * Strips the runtime prefix. A pod's status has ids such as `containerd://e4f89b420da6`, but the
 * runtime uses the bare id.
 */
function bareId(containerId: string): string {
  return containerId.replace(/^\w+:\/\//, "");
}

/** The results of all probes on a node. */
export type Probes = Readonly<Record<ProbeType, ProbeResults>>;
