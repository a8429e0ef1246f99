import { newQuantity, parseQuantity, tolerationsTolerateTaint } from "@reconcile/api";
import type { Clock, Pod, PodCondition, PodStatus, Quantity, RuntimeService } from "@reconcile/api";
import { evictionMessage } from "@/labs/kubelet/solution/eviction_manager";
import type { RunningKubelet } from "@/labs/kubelet/solution/new_kubelet";
import { readRuntimeStatus } from "@/labs/kubelet/solution/runtime_view";
import { killPod } from "@/labs/kubelet/solution/termination";
import { defaultEvictionHard } from "@/labs/kubelet/solution/thresholds";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import type { RecordEvent } from "@/cluster/basics/client/event-recorder";
import { messageOf } from "@/lib/contract/message-of";
import type { MeasuredCondition } from "../heartbeat";
import type { Kernel } from "../kernel/kernel";
import type { RecordNodeEvent } from "./node-events";
import { uidOf } from "@/cluster/basics/objects/objects";

const threshold = parseQuantity(defaultEvictionHard["memory.available"]!);
/** The time between two checks of the node's memory, in ms. */
const period = 10_000;
/** The grace period of an evicted pod, and the pause before the next check, in ms. */
const gracePeriod = 1_000;
/** The time that a rejection takes, in ms. It slows down a controller that keeps sending pods to this node. */
const rejectionDelay = 1_000;
const rejected = "Pod was rejected: ";
const taint = { key: "node.kubernetes.io/memory-pressure", effect: "NoSchedule" } as const;

/** The evidence on which the kubelet evicted a pod. Memory is in bytes. */
export interface Eviction {
  readonly time: number;
  readonly available: number;
  /** All pods that were running, including the evicted one. */
  readonly pods: readonly { readonly pod: Pod; readonly memory: number }[];
}

export interface MemoryPressureOptions {
  readonly clock: Clock;
  readonly nodeName: string;
  readonly kernel: Kernel;
  readonly runtime: RuntimeService;
  readonly running: RunningKubelet;
  readonly pods: () => readonly Pod[];
  /** By the pod's uid. An entry is removed with its pod. */
  readonly evictions: Map<string, Eviction>;
  readonly record: RecordEvent;
  readonly recordOnNode: RecordNodeEvent;
  /** Called when {@link MemoryPressure.condition} has changed. */
  readonly onChange: () => void;
}

/** A pod of the classes `system-cluster-critical` and `system-node-critical` is never evicted or rejected. */
export const isCritical = ({ spec }: Pod): boolean => (spec?.priority ?? 0) >= 2_000_000_000;

export const isRejected = ({ status }: Pod): boolean =>
  status?.phase === "Failed" && (status.message ?? "").startsWith(rejected);

const inBytes = (bytes: number): Quantity => newQuantity(Math.floor(bytes), "BinarySI");

/**
 * Connects the kubelet lab's eviction manager to the machine's memory (pkg/kubelet/eviction). The manager decides whether there is pressure
 * and which pod to evict. It is only asked from the moment that the kernel reports a shortage until the pressure is over.
 */
export class MemoryPressure {
  readonly #options: MemoryPressureOptions;
  /** The pods that have been admitted or rejected, by uid. */
  #admitted = new Map<string, boolean>();

  constructor(options: MemoryPressureOptions) {
    this.#options = options;
  }

  get condition(): MeasuredCondition {
    const [status, reason, message] = this.#isUnderPressure
      ? (["True", "KubeletHasInsufficientMemory", "insufficient"] as const)
      : (["False", "KubeletHasSufficientMemory", "sufficient"] as const);
    const type = "MemoryPressure";
    return { type, status, reason, message: `kubelet has ${message} memory available` };
  }

  async run(): Promise<never> {
    const { clock, kernel } = this.#options;
    const startedAt = clock.now();
    for (;;) {
      if (!this.#isUnderPressure) await kernel.whenAvailableBelow(threshold.value());
      // A real kubelet polls, so memory that grows fast enough runs out before it looks.
      await clock.sleep(period - (Math.abs(clock.now() - startedAt) % period));
      while (await this.#check()) await clock.sleep(gracePeriod);
    }
  }

  /** Returns the pods that the kubelet should run or clean up, and rejects new ones that would add to the pressure. */
  admit(pods: readonly Pod[]): Pod[] {
    const { evictions, running } = this.#options;
    const before = this.#admitted;
    this.#admitted = new Map(
      pods.map((pod) => [uidOf(pod), before.get(uidOf(pod)) ?? this.#decide(pod)]),
    );
    for (const [uid, wasAdmitted] of before)
      if (!wasAdmitted && !this.#admitted.has(uid)) running.statuses.forget(uid);
    for (const uid of evictions.keys()) if (!this.#admitted.has(uid)) evictions.delete(uid);
    return pods.filter((pod) => this.#admitted.get(uidOf(pod)) || pod.metadata?.deletionTimestamp);
  }

  /** Adds the condition of an evicted pod, which the kubelet lab leaves out. */
  withDisruption(pod: Pod, status: PodStatus): PodStatus {
    const eviction = this.#options.evictions.get(uidOf(pod));
    if (!eviction || status.reason !== "Evicted") return status;
    const condition: PodCondition = {
      type: "DisruptionTarget",
      status: "True",
      reason: "TerminationByKubelet",
      message: status.message ?? "",
      lastTransitionTime: timestamp(eviction.time),
    };
    const others = (status.conditions ?? []).filter(({ type }) => type !== condition.type);
    return { ...status, conditions: [condition, ...others] };
  }

  get #isUnderPressure(): boolean {
    return this.#options.running.eviction.conditions.includes("MemoryPressure");
  }

  #decide(pod: Pod): boolean {
    const { clock, running, record } = this.#options;
    if (isRejected(pod)) return false;
    const { qosClass, startTime } = pod.status ?? {};
    if (!this.#isUnderPressure || startTime || qosClass !== "BestEffort" || isCritical(pod))
      return true;
    if (tolerationsTolerateTaint(pod.spec?.tolerations ?? [], taint)) return true;
    const message = "The node had condition: [MemoryPressure]. ";
    clock.setTimer(rejectionDelay, () => {
      if (!this.#admitted.has(uidOf(pod))) return;
      record(pod, "Warning", "Evicted", message);
      running.statuses.set(pod, {
        phase: "Failed",
        reason: "Evicted",
        message: rejected + message,
      });
    });
    return false;
  }

  /** Returns whether it has evicted a pod. */
  async #check(): Promise<boolean> {
    const { clock, kernel, running, pods, recordOnNode, onChange } = this.#options;
    const time = clock.now();
    const available = kernel.availableMemory;
    const wasUnderPressure = this.#isUnderPressure;
    const measured = pods().flatMap((pod) => {
      const stats = kernel.statsOf(uidOf(pod));
      const memory = stats.reduce((sum, one) => sum + one.memory, 0);
      return stats.length > 0 ? [{ pod, memory }] : [];
    });
    const capacity = inBytes(kernel.capacity.memory);
    const victim = running.eviction.synchronize(
      { "memory.available": { available: inBytes(available), capacity, time } },
      measured
        .filter(({ pod }) => !isCritical(pod))
        .map(({ pod, memory }) => ({ pod, usage: { memory: inBytes(memory) } })),
      time,
    );
    if (this.#isUnderPressure !== wasUnderPressure) {
      const reason = this.condition.reason!.replace("Kubelet", "Node");
      recordOnNode("Normal", reason, `Node ${this.#options.nodeName} status is now: ${reason}`);
      onChange();
    }
    if (this.#isUnderPressure && available < threshold.value())
      recordOnNode("Warning", "EvictionThresholdMet", "Attempting to reclaim memory");
    if (victim) await this.#evict(victim.pod, { time, available, pods: measured });
    return victim !== undefined;
  }

  async #evict(pod: Pod, eviction: Eviction): Promise<void> {
    const { clock, kernel, runtime, running, record, evictions } = this.#options;
    const uid = uidOf(pod);
    const containers = kernel
      .statsOf(uid)
      .map(({ name, memory }) => ({ name, usage: inBytes(memory) }));
    // The lab's message lacks the sentence about the threshold.
    const message = evictionMessage("memory", pod, containers).message.replace(
      ". ",
      `. Threshold quantity: ${threshold}, available: ${inBytes(eviction.available)}. `,
    );
    evictions.set(uid, eviction);
    record(pod, "Warning", "Evicted", message);
    for (const { name } of containers)
      record(pod, "Normal", "Killing", `Stopping container ${name}`);
    const status = running.statuses.statusOf(pod);
    running.statuses.set(pod, { ...status, phase: "Failed", reason: "Evicted", message });
    try {
      await killPod(pod, await readRuntimeStatus(runtime, uid), { clock, runtime }, gracePeriod);
    } catch (error) {
      record(pod, "Warning", "FailedKillPod", `error killing pod: ${messageOf(error)}`);
    }
    running.kubelet.wake(uid);
  }
}
