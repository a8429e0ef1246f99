import type { HorizontalPodAutoscalerSpec, MetricSpec, Pod } from "@reconcile/api";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import { container } from "@/labs/world/manifests";
import type * as solution from "./solution";
import { defaultStartupTimes, syncPeriod, withDefaults } from "./starter/config";

/** One round, as the chart draws it. */
export type Sample = {
  readonly time: number;
  /** How many replicas the load calls for. */
  readonly needed: number;
  readonly replicas: number;
  /** Whether the load exceeds the requests of the ready pods. */
  readonly overloaded: boolean;
};

export interface Traffic {
  /** The CPU that the whole service needs at a time, in cores. Each pod requests one. */
  readonly load: (time: number) => number;
  readonly until: number;
  /** Target utilization in percent. */
  readonly target: number;
  readonly behavior?: HorizontalPodAutoscalerSpec["behavior"];
}

/** A new pod burns a whole core for this long before it takes any traffic. */
const startupTime = 30_000;

export function hpaSpec(
  fields: Partial<HorizontalPodAutoscalerSpec> = {},
): HorizontalPodAutoscalerSpec {
  return {
    scaleTargetRef: { apiVersion: "apps/v1", kind: "Deployment", name: "web" },
    maxReplicas: 100,
    ...fields,
  };
}

/** A running pod whose Ready condition last changed at `changed`. Times are in ms. */
export function runningPod(name: string, started: number, ready: boolean, changed: number): Pod {
  return {
    metadata: { name },
    spec: { containers: [container("web", { cpu: "1" })] },
    status: {
      phase: "Running",
      startTime: timestamp(started),
      conditions: [
        { type: "Ready", status: ready ? "True" : "False", lastTransitionTime: timestamp(changed) },
      ],
    },
  };
}

/**
 * Closes the loop: the HPA sets the replicas, the ready ones share the load, and the HPA measures
 * them again.
 */
export function serve(
  modules: typeof solution,
  { load, until, target, behavior }: Traffic,
): Sample[] {
  const metric: MetricSpec = {
    type: "Resource",
    resource: { name: "cpu", target: { type: "Utilization", averageUtilization: target } },
  };
  const spec = hpaSpec({ behavior, maxReplicas: 40 });
  const { tolerances } = withDefaults(behavior);
  const autoscaler = new modules.autoscaler.Autoscaler();
  const neededAt = (time: number) => (load(time) * 100) / target;
  const samples: Sample[] = [];
  let starts = Array.from({ length: Math.ceil(neededAt(0)) }, () => -3_600_000);

  for (let now = 0; now <= until; now += syncPeriod) {
    const current = starts.length;
    const isReady = (start: number) => now >= start + startupTime;
    const share = load(now) / starts.filter(isReady).length;
    const pods = starts.map((start, i) =>
      runningPod(`web-${i}`, start, isReady(start), isReady(start) ? start + startupTime : start),
    );

    const reading = new Map(
      starts.map((start, i) => [
        `web-${i}`,
        {
          value: isReady(start) ? Math.round(share * 1000) : 1000,
          timestamp: now,
          window: syncPeriod,
        },
      ]),
    );

    const proposal = modules.proposals.propose(metric, reading, {
      now,
      current,
      pods,
      tolerances,
      times: defaultStartupTimes,
    });
    const { replicas } = autoscaler.decide({
      now,
      spec,
      current,
      proposals: [proposal.replicas],
      scaledToZero: false,
    });

    if (replicas !== current) autoscaler.scaled(current, replicas, now);
    starts = Array.from({ length: replicas }, (_, i) => starts[i] ?? now);
    samples.push({ time: now, needed: neededAt(now), replicas, overloaded: share > 1 });
  }
  return samples;
}
