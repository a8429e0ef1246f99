import { DefaultPreemption } from "@/labs/preemption/solution/default_preemption";
import { ParsedPodInfo } from "@/labs/scheduler/framework/pod_info";
import { Snapshot } from "@/labs/scheduler/framework/snapshot";
import { PrioritySort } from "@/labs/scheduler/plugins/priority_sort";
import { defaultProfile } from "@/labs/scheduler/solution/profile";
import { SchedulerFramework } from "@/labs/scheduling-framework/solution/framework";
import { ScheduleAlgorithm } from "@/labs/scheduling-framework/solution/schedule_one";
import { Scheduler } from "@/labs/scheduling-framework/solution/scheduler";
import { PriorityQueue } from "@/labs/scheduling-queue/solution/priority_queue";
import { Cache } from "@/labs/scheduling-queue/solution/scheduler_cache";
import {
  metaNamespaceKeyFunc,
  type Capabilities,
  type FrameworkHandle,
  type Json,
  type Listers,
  type ListerWatcher,
  type Pod,
  type SharedIndexInformer,
  type WeightedPlugin,
} from "@reconcile/api";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import type { RecordEvent } from "@/cluster/basics/client/event-recorder";
import type { InformerFactory } from "@/cluster/basics/client/informer-factory";
import type { Probe } from "@/cluster/basics/client/probe";
import type { DeviceContext } from "../scheduler/device-caches";
import { addStorageHandlers, nodeHandler, podHandler } from "../scheduler/event-handlers";
import { withInTreeEvents } from "../scheduler/events/in-tree";
import { gangEvents, withGangs } from "../scheduler/gang-scheduling";
import { informersOf, listersOf } from "../scheduler/listers";
import { DefaultBinder } from "../scheduler/plugins/default-binder";
import type { DynamicResources } from "../scheduler/plugins/dynamic-resources";
import { SchedulingGates } from "../scheduler/plugins/scheduling-gates";
import { reportedAlgorithm } from "../scheduler/reported-algorithm";
import { RemoteSchedulerClient } from "../scheduler/scheduler-client";

const newPodInfo = (pod: Pod) => new ParsedPodInfo(pod);

export interface KubeSchedulerOptions extends Pick<Capabilities, "clock" | "random" | "log"> {
  /** It schedules the pods that have this `spec.schedulerName`. */
  readonly schedulerName: string;
  readonly client: ClusterClient;
  readonly informers: InformerFactory;
  /** The pods of all namespaces. */
  readonly pods: ListerWatcher<Pod>;
  readonly record: RecordEvent;
  readonly probe?: Probe | undefined;
  /** Without it, the scheduler ignores ResourceClaims, and needs no rights for them. */
  readonly devicePlugin?: (context: DeviceContext) => DynamicResources;
}

/** Wires the scheduler's informers, queue, cache, framework and default plugins together. */
export class KubeScheduler {
  readonly #options: KubeSchedulerOptions;
  readonly #pods: SharedIndexInformer<Pod>;
  readonly #queue: PriorityQueue;
  readonly #snapshot = new Snapshot();
  readonly #scheduler: Scheduler;

  constructor(options: KubeSchedulerOptions) {
    const { clock, random, schedulerName, client, informers, pods, record } = options;
    this.#options = options;
    this.#pods = informers.for("pods", () => pods);
    const others = informersOf(informers, client);
    const listers = listersOf(others);
    const framework = new SchedulerFramework({
      clock,
      client: new RemoteSchedulerClient(client, { record, clock }),
      listers,
      snapshot: () => this.#snapshot,
      queue: () => this.#queue,
      plugins: (handle) => this.#plugins(handle, listers),
    });
    const cache = new Cache(this.#snapshot, newPodInfo);
    this.#queue = new PriorityQueue({
      clock,
      less: framework.queueSortFunc(),
      newPodInfo,
      preEnqueuePlugins: framework.preEnqueuePlugins(),
      enqueueExtensions: [...withInTreeEvents(framework.enqueueExtensions(), listers), gangEvents],
    });
    addStorageHandlers(others, this.#queue);
    informers.for("nodes", () => client.nodes()).addEventHandler(nodeHandler(cache, this.#queue));
    this.#pods.addEventHandler(podHandler(cache, this.#queue, schedulerName));
    this.#scheduler = new Scheduler({
      queue: this.#queue,
      cache,
      newPodInfo,
      framework,
      getPod: (pod) => this.#pods.getIndexer().get(pod),
      algorithm: withGangs({
        clock,
        schedulerName,
        framework,
        cache,
        queue: this.#queue,
        pods: this.#pods.getIndexer(),
        algorithm: options.probe
          ? reportedAlgorithm(framework, random, options.probe)
          : new ScheduleAlgorithm(framework, { random }),
      }),
      report: (pod, { reason, message, nominatingInfo }) => {
        record(pod, "Warning", "FailedScheduling", message);
        void this.#report(pod, reason, message, nominatingInfo?.nominatedNodeName);
      },
    });
  }

  async run(): Promise<void> {
    const { informers, clock } = this.#options;
    const informing = informers.run();
    await informers.waitForSync(clock);
    this.#queue.run();
    await Promise.all([informing, this.#scheduler.run()]);
  }

  show(): Json {
    const placed = this.#snapshot.list().reduce((sum, node) => sum + node.pods.length, 0);
    return {
      placed,
      active: this.#queue.podsInActiveQ().length,
      backoff: this.#queue.podsInBackoffQ().length,
      unschedulable: this.#queue.unschedulablePods().length,
    };
  }

  #plugins(handle: FrameworkHandle, listers: Listers): WeightedPlugin[] {
    const { clock, random, client, informers, devicePlugin } = this.#options;
    const podLister = {
      get: (namespace: string, name: string) =>
        this.#pods.getIndexer().getByKey(`${namespace}/${name}`),
    };
    const devices = devicePlugin?.({ clock, client, informers, queue: () => this.#queue });
    const preemption = new DefaultPreemption(handle, { random, podLister });
    return [
      { plugin: new SchedulingGates() },
      { plugin: new PrioritySort() },
      ...defaultProfile(this.#snapshot, listers),
      ...(devices ? [{ plugin: devices }] : []),
      { plugin: devices?.before(preemption) ?? preemption },
      { plugin: new DefaultBinder(handle) },
    ];
  }

  /** Writes why a pod has no node to where its owner looks: its condition PodScheduled. */
  async #report(
    pod: Pod,
    reason: "Unschedulable" | "SchedulerError",
    message: string,
    nominatedNodeName: string | undefined,
  ): Promise<void> {
    const { clock, log, client } = this.#options;
    log.info(`${metaNamespaceKeyFunc(pod)}: ${message}`);
    const latest = this.#pods.getIndexer().get(pod);
    const known = latest?.status?.conditions?.find(({ type }) => type === "PodScheduled");
    // Said already: to write it again would be an update that everybody hears of.
    if (
      latest === undefined ||
      (known?.reason === reason && known.message === message && nominatedNodeName === undefined)
    )
      return;
    const condition = {
      type: "PodScheduled",
      status: "False" as const,
      reason,
      message,
      lastTransitionTime: timestamp(clock.now()),
    };
    try {
      await new RemoteSchedulerClient(client).patchPodStatus(latest, {
        condition,
        ...(nominatedNodeName === undefined ? {} : { nominatedNodeName }),
      });
    } catch (error) {
      log.warn(
        `${metaNamespaceKeyFunc(pod)}: its status could not be written: ${error instanceof Error ? error.message : String(error)}`,
      );
    }
  }
}
