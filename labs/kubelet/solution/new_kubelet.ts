import type { Clock, ImageService, Pod, RuntimeService } from "@reconcile/api";
import type { Observations, PodUsage } from "./eviction";
import { EvictionManager, evictionMessage } from "./eviction_manager";
import { ImageManager } from "./images";
import { Kubelet } from "./kubelet";
import { PodConfig, uidOf } from "./pod_sources";
import { ProbeManager, type ProbeManagerOptions } from "./probe_manager";
import { CrashLoopBackOff } from "./restarts";
import { readRuntimeStatus } from "./runtime_view";
import { isStaticPod, type PodSource } from "./static_pods";
import { StatusManager, type PodsClient } from "./status_manager";
import { killPod } from "./termination";
import { defaultEvictionHard, parseThresholds, signals, type EvictionConfig } from "./thresholds";

export interface KubeletOptions {
  readonly clock: Clock;
  readonly nodeName: string;
  readonly runtime: RuntimeService;
  readonly images: ImageService;
  readonly pods: PodsClient;
  /** Runs a probe against a container. If this option is omitted, every probe succeeds. */
  readonly probe?: ProbeManagerOptions["probe"];
  readonly sources?: readonly PodSource[];
  /** Records an event for a pod. */
  readonly record?: (pod: Pod, reason: string, message: string) => void;
  /**
   * Measures the node's available resources and each pod's usage. If omitted, no pod is ever
   * evicted.
   */
  readonly measure?: () => { readonly left: Observations; readonly pods: readonly PodUsage[] };
  readonly eviction?: EvictionConfig;
}

/** A kubelet and its components. */
export interface RunningKubelet {
  readonly kubelet: Kubelet;
  readonly statuses: StatusManager;
  readonly eviction: EvictionManager;
  /** Runs forever. */
  run(): Promise<void>;
}

/** How often the kubelet checks the node for resource pressure, in ms. */
const evictionPeriod = 10_000;

/** How often the kubelet checks that the API server still has the status it reported, in ms. */
const reconcilePeriod = 10_000;

/** The grace period for an evicted pod, in ms. It overrides the pod's own. */
const evictionGracePeriod = 1_000;

/** Assembles a kubelet (pkg/kubelet/kubelet.go, NewMainKubelet). Given. */
export function newKubelet(options: KubeletOptions): RunningKubelet {
  const { clock, nodeName, runtime, images, pods, record, measure } = options;
  const { probe = async () => "success", sources = ["api"] } = options;
  const statuses = new StatusManager(clock, pods);
  const config = new PodConfig(nodeName);
  const probes: ProbeManager = new ProbeManager({
    clock,
    podStatus: (pod) => statuses.statusOf(pod),
    probe,
    onChange: (uid) => kubelet.wake(uid),
  });
  const kubelet: Kubelet = new Kubelet({
    config,
    sources,
    node: {
      clock,
      runtime,
      images: new ImageManager({ clock, images, ...(record && { record }) }),
      backOff: new CrashLoopBackOff(clock),
    },
    statuses,
    probes,
  });
  const thresholds = parseThresholds(options.eviction ?? { evictionHard: defaultEvictionHard });
  const eviction = new EvictionManager(thresholds);

  async function evict(): Promise<void> {
    while (measure !== undefined) {
      await clock.sleep(evictionPeriod);
      const { left, pods: used } = measure();
      const victim = eviction.synchronize(left, used, clock.now());
      if (victim === undefined) continue;
      const { resource } = signals[victim.signal];
      const { message } = evictionMessage(resource, victim.pod, []);
      const status = statuses.statusOf(victim.pod);
      statuses.set(victim.pod, { ...status, phase: "Failed", reason: "Evicted", message });
      const uid = uidOf(victim.pod);
      await killPod(
        victim.pod,
        await readRuntimeStatus(runtime, uid),
        { clock, runtime },
        evictionGracePeriod,
      );
      kubelet.wake(uid);
    }
  }

  async function reconcile(): Promise<never> {
    for (;;) {
      await clock.sleep(reconcilePeriod);
      for (const pod of config.pods()) if (!isStaticPod(pod)) statuses.reconcile(pod);
    }
  }

  return {
    kubelet,
    statuses,
    eviction,
    run: async () => void (await Promise.all([kubelet.run(), evict(), reconcile()])),
  };
}
