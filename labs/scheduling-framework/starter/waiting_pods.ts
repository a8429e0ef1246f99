import type { Clock, PluginStatus, Pod, Timer, WaitingPod } from "@reconcile/api";
import { newStatus } from "./status";

/**
 * Stage 2. A pod that is waiting for the plugins that returned Wait. The decision must be kept,
 * even if waitOnPermit hasn't been called yet.
 */
export class PermitWait implements WaitingPod {
  readonly pod: Pod;
  /** The plugins' combined decision. undefined means that the pod may continue. */
  readonly answer: Promise<PluginStatus | undefined>;

  /** `timeouts`: how long each plugin lets the pod wait, in ms. */
  constructor(clock: Clock, pod: Pod, timeouts: ReadonlyMap<string, number>) {
    this.pod = pod;
    this.answer = Promise.resolve(undefined);
  }

  get pendingPlugins(): readonly string[] {
    return [];
  }

  allow(pluginName: string): void {
    throw new Error("not written yet: PermitWait.allow");
  }

  reject(pluginName: string, message: string): void {
    throw new Error("not written yet: PermitWait.reject");
  }
}

/** The waiting pods by uid. */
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
