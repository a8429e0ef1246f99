import type { Pod } from "@reconcile/api";
import { computePodActions } from "./actions";
import { isTerminal } from "./phase";
import { Pleg } from "./pleg";
import { uidOf, type PodConfig } from "./pod_sources";
import { generatePodStatus } from "./pod_status";
import { PodWorkers } from "./pod_workers";
import type { ProbeManager } from "./probe_manager";
import type { Probes } from "./probe_results";
import type { RuntimeStatus } from "./runtime_status";
import { readRuntimeStatus } from "./runtime_view";
import type { StartError } from "./start_error";
import type { PodSource } from "./static_pods";
import type { StatusManager } from "./status_manager";
import { syncPod, type NodeServices } from "./sync_pod";
import { killPod } from "./termination";

export interface KubeletParts {
  readonly config: PodConfig;
  /** The configured pod sources. No pod is removed until all of them have reported. */
  readonly sources: readonly PodSource[];
  readonly node: NodeServices;
  readonly statuses: StatusManager;
  readonly probes: ProbeManager;
}

/** How often the kubelet lists the runtime's containers, in ms. */
const relistPeriod = 1_000;

/** The delay before retrying a container that failed to start, in ms. */
const backOffPeriod = 10_000;

/** Stage 12. The kubelet's main loop. It detects which pods may need work, and syncs them. */
export class Kubelet {
  readonly #parts: KubeletParts;
  readonly #pleg: Pleg;
  readonly #workers: PodWorkers;
  readonly #heard = new Set<PodSource>();
  /** The most recent start errors, keyed by pod uid and then by container name. */
  readonly #startErrors = new Map<string, ReadonlyMap<string, StartError>>();

  constructor(parts: KubeletParts) {
    this.#parts = parts;
    this.#pleg = new Pleg(parts.node.runtime);
    this.#workers = new PodWorkers(parts.node.clock, (uid) => this.#syncPod(uid));
  }

  /** Stage 12. Polls the runtime for changes forever. */
  async run(): Promise<void> {
    throw new Error("not written yet: Kubelet.run");
  }

  /** Stage 12. Called with the complete list of a source's pods. */
  update(source: PodSource, pods: readonly Pod[]): void {
    throw new Error("not written yet: Kubelet.update");
  }

  /** Schedules a sync of this pod. */
  wake(uid: string): void {
    this.#workers.wake(uid);
  }

  /**
   * Syncs one pod. It always compares the desired state with the actual state, regardless of what
   * triggered it.
   */
  async #syncPod(uid: string): Promise<void> {
    const { config, node, statuses, probes } = this.#parts;
    const pod = config.get(uid);
    if (pod === undefined) return this.#remove(uid);

    const seen = await readRuntimeStatus(node.runtime, uid);
    const deleted = pod.metadata?.deletionTimestamp !== undefined;
    const terminal = deleted || isTerminal(statuses.statusOf(pod).phase);
    const results = probes.resultsOf(pod);
    // Stopping containers can take a long time, so report the current status first.
    this.#report(pod, seen, false);
    const startErrors = await (terminal ? this.#end(pod, seen) : this.#act(pod, seen, results));
    this.#startErrors.set(uid, startErrors);
    this.#report(pod, await readRuntimeStatus(node.runtime, uid), terminal);
    if (deleted) statuses.finish(pod);
  }

  #report(pod: Pod, runtime: RuntimeStatus, terminal: boolean): void {
    const { node, statuses, probes } = this.#parts;
    const status = generatePodStatus({
      pod,
      runtime,
      probes: probes.resultsOf(pod),
      previous: statuses.statusOf(pod),
      startErrors: this.#startErrors.get(uidOf(pod)) ?? new Map(),
      terminal,
      now: node.clock.now(),
    });
    statuses.set(pod, status);
  }

  /**
   * Stage 12. Computes the pod's actions and carries them out. Returns the start errors, and
   * schedules a retry if there are any.
   */
  async #act(pod: Pod, seen: RuntimeStatus, probes: Probes): Promise<Map<string, StartError>> {
    throw new Error("not written yet: Kubelet.#act");
  }

  /**
   * Stops a pod that is being deleted, has finished or was evicted. None of its containers is
   * started again.
   */
  async #end(pod: Pod, seen: RuntimeStatus): Promise<Map<string, StartError>> {
    const { node, probes } = this.#parts;
    probes.stopLivenessAndStartup(pod);
    await killPod(pod, seen, node);
    return new Map();
  }

  /**
   * Stage 13. Removes a pod that is not in any source. The version below is not safe right after
   * the kubelet has started.
   */
  async #remove(uid: string): Promise<void> {
    const { sources, node, statuses, probes } = this.#parts;
    const seen = await readRuntimeStatus(node.runtime, uid);
    await killPod(statuses.podOf(uid) ?? { metadata: { uid } }, seen, node);
    for (const { id } of seen.sandboxes) await node.runtime.removePodSandbox(id);
    probes.remove(uid);
    statuses.forget(uid);
    this.#startErrors.delete(uid);
  }
}
