import type { Clock, PluginStatus, Pod, Timer, WaitingPod } from "@reconcile/api";
import { newStatus } from "./status";

/**
 * A pod that is waiting for the Permit plugins that returned Wait
 * (framework/runtime/waiting_pods_map.go). Their decision is stored, even if it comes before
 * `waitOnPermit` is called.
 */
export class PermitWait implements WaitingPod {
  readonly pod: Pod;
  /** The plugins' combined decision. It resolves to undefined if all of them allow the pod. */
  readonly answer: Promise<PluginStatus | undefined>;
  readonly #timers = new Map<string, Timer>();
  #resolve: (status: PluginStatus | undefined) => void = () => {};

  /** `timeouts`: how long each plugin lets the pod wait, in ms. */
  constructor(clock: Clock, pod: Pod, timeouts: ReadonlyMap<string, number>) {
    this.pod = pod;
    this.answer = new Promise((resolve) => {
      this.#resolve = resolve;
    });
    for (const [plugin, timeout] of timeouts) {
      this.#timers.set(
        plugin,
        clock.setTimer(timeout, () =>
          this.reject(
            plugin,
            `rejected due to timeout after waiting ${timeout}ms at plugin ${plugin}`,
          ),
        ),
      );
    }
  }

  get pendingPlugins(): readonly string[] {
    return [...this.#timers.keys()];
  }

  allow(pluginName: string): void {
    this.#timers.get(pluginName)?.stop();
    if (!this.#timers.delete(pluginName) || this.#timers.size > 0) return;
    this.#resolve(undefined);
  }

  reject(pluginName: string, message: string): void {
    for (const timer of this.#timers.values()) timer.stop();
    this.#timers.clear();
    // A second answer has no effect: a promise settles once.
    this.#resolve({ ...newStatus("Unschedulable", message), plugin: pluginName });
  }
}

/** The pods that wait, by uid. */
export class WaitingPodsMap {
  readonly #pods = new Map<string, PermitWait>();

  add(pod: PermitWait): void {
    this.#pods.set(pod.pod.metadata?.uid ?? "", pod);
  }

  get(uid: string): PermitWait | undefined {
    return this.#pods.get(uid);
  }

  remove(uid: string): void {
    this.#pods.delete(uid);
  }

  iterate(callback: (pod: WaitingPod) => void): void {
    for (const pod of [...this.#pods.values()]) callback(pod);
  }
}
