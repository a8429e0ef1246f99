import { deepEqual, labelSelectorAsSelector } from "@reconcile/api";
import type {
  Deployment,
  HorizontalPodAutoscaler,
  HorizontalPodAutoscalerSpec,
  HorizontalPodAutoscalerStatus,
  MetricSpec,
  Pod,
  ReplicaSet,
  SharedIndexInformer,
} from "@reconcile/api";
import { defaultStartupTimes, syncPeriod, withDefaults } from "@/labs/hpa/solution/config";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import { Controller, type ControllerContext } from "@/cluster/basics/client/controller";
import type { RecordEvent } from "@/cluster/basics/client/event-recorder";
import { messageOf } from "@/lib/contract/message-of";
import { condition, explain, mergeConditions, metricStatus, type Measurement } from "./hpa-status";
import type { Autoscaler } from "@/labs/hpa/solution/autoscaler";
import type { propose } from "@/labs/hpa/solution/proposals";
import { explainRescale } from "./rescale-reason";
import { readLoad, type MetricsSource } from "./simulated-load";

/** The replaceable parts of the controller. */
export interface PodAutoscalingParts {
  /** Turns one metric into a replica count. */
  readonly proposeReplicas: typeof propose;
  /** Makes the decisions for one HPA. */
  readonly podAutoscaler: () => Pick<Autoscaler, "decide" | "scaled">;
}

type Workload = Deployment | ReplicaSet;
type Decider = ReturnType<PodAutoscalingParts["podAutoscaler"]>;

const defaultMetric: MetricSpec = {
  type: "Resource",
  resource: { name: "cpu", target: { type: "Utilization", averageUtilization: 80 } },
};

/** Connects the decisions of `labs/hpa` to the API server (pkg/controller/podautoscaler/horizontal.go). */
export class HorizontalController extends Controller {
  readonly #client: ClusterClient;
  readonly #parts: PodAutoscalingParts;
  readonly #metrics: MetricsSource;
  readonly #record: RecordEvent | undefined;
  readonly #hpas: SharedIndexInformer<HorizontalPodAutoscaler>;
  readonly #pods: SharedIndexInformer<Pod>;
  readonly #autoscalers = new Map<string, Decider>();

  constructor(
    context: ControllerContext,
    client: ClusterClient,
    parts: PodAutoscalingParts,
    metrics: MetricsSource,
    recordsEvents: boolean,
  ) {
    super(context);
    this.#client = client;
    this.#parts = parts;
    this.#metrics = metrics;
    if (recordsEvents) {
      this.#record = context.parts.eventRecorder(
        client,
        context.clock,
        "horizontal-pod-autoscaler",
      );
    }
    this.#pods = context.informers.for("pods", () => client.pods(""));
    this.#hpas = context.informers.for("horizontalpodautoscalers", () =>
      client.horizontalPodAutoscalers(""),
    );
    this.#hpas.addEventHandler({
      onAdd: (hpa) => this.enqueue(hpa),
      onUpdate: (old, hpa) => {
        if (!deepEqual(old.spec, hpa.spec)) this.enqueue(hpa);
      },
      // Its next round finds it gone.
      onDelete: () => {},
    });
  }

  protected async reconcile(key: string): Promise<void> {
    const hpa = this.#hpas.getIndexer().getByKey(key);
    if (hpa?.spec === undefined) {
      this.#autoscalers.delete(key);
      return;
    }
    this.queue.addAfter(key, syncPeriod);
    const autoscaler = this.#autoscalers.get(key) ?? this.#parts.podAutoscaler();
    this.#autoscalers.set(key, autoscaler);

    const changes = await this.#scale(hpa, hpa.spec, autoscaler);
    const conditions = mergeConditions(
      hpa.status?.conditions ?? [],
      changes.conditions ?? [],
      this.context.clock.now(),
    );
    const status = { desiredReplicas: 0, ...hpa.status, ...changes, conditions };
    if (deepEqual(status, hpa.status)) return;
    const { name = "", namespace = "" } = hpa.metadata ?? {};
    // A patch can't conflict. Losing the ScaledToZero condition would pause the HPA.
    await this.#client
      .horizontalPodAutoscalers(namespace)
      .patch(name, "application/merge-patch+json", { status }, {}, "status");
  }

  async #scale(
    hpa: HorizontalPodAutoscaler,
    spec: HorizontalPodAutoscalerSpec,
    autoscaler: Decider,
  ): Promise<Partial<HorizontalPodAutoscalerStatus>> {
    const { metadata, status } = hpa;
    const { kind, name } = spec.scaleTargetRef;
    const workloads = this.#client.resource<Workload>(
      "apps",
      "v1",
      `${kind}s`.toLowerCase(),
      metadata?.namespace,
    );
    const workload = await workloads.get(name).catch(messageOf);
    if (typeof workload === "string")
      return { conditions: [condition("AbleToScale", false, "FailedGetScale", workload)] };

    const now = this.context.clock.now();
    const current = workload.spec?.replicas ?? 1;
    const measurements = this.#measure(spec, workload, current, now);
    const scaledToZero =
      status?.conditions?.find(({ type }) => type === "ScaledToZero")?.status === "True";
    const decision = autoscaler.decide({
      now,
      spec,
      current,
      scaledToZero,
      proposals: measurements.map(({ proposal }) => proposal?.replicas),
    });
    const { replicas } = decision;
    if (replicas !== current) {
      const patch = {
        metadata: { resourceVersion: workload.metadata?.resourceVersion },
        spec: { replicas },
      };
      await workloads.patch(name, "application/merge-patch+json", patch, {}, "scale");
      autoscaler.scaled(current, replicas, now);
      const message = `New size: ${replicas}; reason: ${explainRescale(spec, current, measurements)}`;
      this.#record?.(hpa, "Normal", "SuccessfulRescale", message, now);
    }
    const { reportsEveryMetric } = this.#metrics;
    return {
      currentReplicas: current,
      desiredReplicas: replicas,
      currentMetrics: measurements.map((one) => metricStatus(one, reportsEveryMetric)),
      conditions: explain(current, decision, measurements),
      ...(replicas !== current && { lastScaleTime: timestamp(now) }),
    };
  }

  #measure(
    { metrics = [], behavior }: HorizontalPodAutoscalerSpec,
    workload: Workload,
    current: number,
    now: number,
  ): Measurement[] {
    const selector = labelSelectorAsSelector(workload.spec?.selector);
    const pods = this.#pods
      .getIndexer()
      .list()
      .filter(
        ({ metadata }) =>
          metadata?.namespace === workload.metadata?.namespace &&
          selector.matches(metadata?.labels),
      );
    return (metrics.length > 0 ? metrics : [defaultMetric]).map((metric) => {
      try {
        const { tolerances } = withDefaults(behavior);
        const reading = readLoad(metric, workload, pods, now, this.#metrics);
        return {
          metric,
          proposal: this.#parts.proposeReplicas(metric, reading, {
            now,
            current,
            pods,
            tolerances,
            times: defaultStartupTimes,
          }),
        };
      } catch (error) {
        return { metric, error: messageOf(error) };
      }
    });
  }
}
