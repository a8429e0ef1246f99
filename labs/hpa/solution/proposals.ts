import { parseQuantity, type MetricSpec, type MetricTarget, type Pod } from "@reconcile/api";
import type { PerDirection, StartupTimes } from "./config";
import { groupPods, type PodMetric } from "./pod_groups";
import { replicasForRatio, replicasForTotal, utilization } from "./ratio";
import { replicasForPods, type PodTarget } from "./replica_calculator";

/**
 * A metrics API response, with values in thousandths of a unit: one sample per pod, or a single
 * number for an Object or External metric.
 */
export type Reading = ReadonlyMap<string, PodMetric> | number;

export interface Workload {
  readonly now: number;
  readonly current: number;
  readonly pods: readonly Pod[];
  readonly tolerances: PerDirection<number>;
  readonly times: StartupTimes;
}

export interface Proposal {
  readonly replicas: number;
  /**
   * The measured value, in thousandths of a unit. It's per pod unless the target's type is `Value`.
   */
  readonly value: number;
  readonly utilization?: number;
}

/** Runs one metric through your stages 1 to 3. Throws if the metric can't be used. */
export function propose(metric: MetricSpec, reading: Reading, workload: Workload): Proposal {
  const source =
    metric.resource ?? metric.containerResource ?? metric.pods ?? metric.object ?? metric.external;
  if (source === undefined) throw new Error(`the ${metric.type} metric has no target`);
  return typeof reading === "number"
    ? fromTotal(source.target, reading, workload)
    : fromPods(metric, source.target, reading, workload);
}

function fromTotal(
  target: MetricTarget,
  total: number,
  { current, pods, tolerances }: Workload,
): Proposal {
  const amount = amountOf(target);
  if (target.type === "AverageValue")
    return {
      replicas: replicasForTotal(current, total, amount, tolerances),
      value: Math.ceil(total / Math.max(current, 1)),
    };
  if (current > 0) requirePods(pods);
  const ready = pods.filter(
    ({ status }) =>
      status?.phase === "Running" &&
      status.conditions?.some((each) => each.type === "Ready" && each.status === "True"),
  );
  return {
    replicas: replicasForRatio(current, total / amount, ready.length, tolerances),
    value: total,
  };
}

function fromPods(
  metric: MetricSpec,
  target: MetricTarget,
  samples: ReadonlyMap<string, PodMetric>,
  { now, current, pods, tolerances, times }: Workload,
): Proposal {
  const resource = (metric.resource ?? metric.containerResource)?.name ?? "";
  if (samples.size === 0)
    throw new Error(
      resource
        ? `unable to get metrics for resource ${resource}: no metrics returned from resource metrics API`
        : "no metrics returned from custom metrics API",
    );
  requirePods(pods);
  if (!pods.some((pod) => samples.has(nameOf(pod))))
    throw new Error("no metrics returned matched known pods");
  const groups = groupPods(pods, samples, resource, now, times);
  if (groups.ready.size === 0)
    throw new Error("did not receive metrics for targeted pods (pods might be unready)");

  const amount = amountOf(target);
  const proposalFor = (podTarget: PodTarget) => ({
    replicas: replicasForPods(current, groups, podTarget, tolerances),
    value: average(groups.ready),
  });
  if (target.type !== "Utilization")
    return proposalFor({ ratio: (values) => average(values) / amount, busy: () => amount });

  const container = metric.containerResource?.container;
  const requests = new Map(pods.map((pod) => [nameOf(pod), requestOf(pod, resource, container)]));
  if (![...groups.ready.keys()].some((pod) => requests.get(pod)))
    throw new Error(`the pods' requests for ${resource} add up to zero`);
  const proposal = proposalFor({
    ratio: (values) => utilization(values, requests) / amount,
    busy: (pod) => Math.floor(((requests.get(pod) ?? 0) * Math.max(100, amount)) / 100),
  });
  return { ...proposal, utilization: utilization(groups.ready, requests) };
}

/** Sidecars count too, and a single container without a request makes the metric unusable. */
function requestOf(pod: Pod, resource: string, only: string | undefined): number {
  const { containers = [], initContainers = [], resources } = pod.spec ?? {};
  const podLevel = resources?.requests?.[resource];
  if (podLevel !== undefined && only === undefined) return parseQuantity(podLevel).milliValue();
  const sidecars = initContainers.filter(({ restartPolicy }) => restartPolicy === "Always");
  let sum = 0;
  for (const container of [...containers, ...sidecars]) {
    if (only !== undefined && container.name !== only) continue;
    const request = container.resources?.requests?.[resource];
    if (request === undefined)
      throw new Error(
        `missing request for ${resource} in container ${container.name} of Pod ${nameOf(pod)}`,
      );
    sum += parseQuantity(request).milliValue();
  }
  return sum;
}

function amountOf({ type, value, averageValue, averageUtilization = 0 }: MetricTarget): number {
  const quantity = (type === "Value" ? value : averageValue) ?? "0";
  const amount = type === "Utilization" ? averageUtilization : parseQuantity(quantity).milliValue();
  if (!(amount > 0)) throw new Error(`the ${type} target must be greater than zero`);
  return amount;
}

function requirePods(pods: readonly Pod[]): void {
  if (pods.length === 0)
    throw new Error("no pods returned by selector while calculating replica count");
}

function average(values: ReadonlyMap<string, number>): number {
  return Math.floor([...values.values()].reduce((sum, value) => sum + value, 0) / values.size);
}

const nameOf = (pod: Pod) => pod.metadata?.name ?? "";
