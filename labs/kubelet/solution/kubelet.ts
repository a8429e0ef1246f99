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
  /** All of them have to be heard before anything is ended for being unwanted. */
  readonly sources: readonly PodSource[];
  readonly node: NodeServices;
  readonly statuses: StatusManager;
  readonly probes: ProbeManager;
}

/** How often the kubelet lists the runtime's containers, in ms. */
const relistPeriod = 1_000;

/** When containers are tried again that could not be started, in ms. */
const backOffPeriod = 10_000;

/** Stage 9. The kubelet itself: notices that something may have to be done for a pod, and does it (pkg/kubelet/kubelet.go). */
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

  /** Looks at the runtime for ever. */
  async run(): Promise<void> {
    for (;;) {
      for (const { pod } of await this.#pleg.relist()) this.wake(pod);
      for (const uid of this.#pleg.pods())
        if (this.#parts.config.get(uid) === undefined) this.wake(uid);
      await this.#parts.node.clock.sleep(relistPeriod);
    }
  }

  /** A source tells all the pods that it has now. */
  update(source: PodSource, pods: readonly Pod[]): void {
    this.#heard.add(source);
    for (const { op, pod } of this.#parts.config.set(source, pods))
      // The status is the kubelet's own work, except for what readiness gates wait for.
      if (op !== "RECONCILE" || pod.spec?.readinessGates?.length) this.wake(uidOf(pod));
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
    // Ending containers may take long, so what has been seen is reported first.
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

  /** Decides what to do, and does it. Returns why containers could not be started; they are tried again later. */
  async #act(pod: Pod, seen: RuntimeStatus, probes: Probes): Promise<Map<string, StartError>> {
    const { node } = this.#parts;
    const startErrors = await syncPod(pod, seen, computePodActions(pod, seen, probes), node);
    if (startErrors.size > 0) node.clock.setTimer(backOffPeriod, () => this.wake(uidOf(pod)));
    return startErrors;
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

  /** Nobody wants the pod any more, as far as all sources have been heard. */
  async #remove(uid: string): Promise<void> {
    const { sources, node, statuses, probes } = this.#parts;
    if (!sources.every((source) => this.#heard.has(source))) return;
    const seen = await readRuntimeStatus(node.runtime, uid);
    await killPod(statuses.podOf(uid) ?? { metadata: { uid } }, seen, node);
    for (const { id } of seen.sandboxes) await node.runtime.removePodSandbox(id);
    statuses.forget(uid);
    this.#startErrors.delete(uid);
    probes.remove(uid);
  }
}
