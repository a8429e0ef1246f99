import type { MetricSpec, MetricTarget, Pod, PodStatus } from "@reconcile/api";
import { withDefaults } from "@/labs/hpa/solution/config";
import { groupPods, type PodMetric } from "@/labs/hpa/solution/pod_groups";
import { propose } from "@/labs/hpa/solution/proposals";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import { container } from "@/labs/world/manifests";
import { Fields } from "../fields";
import type { Adapter } from "../types";

/** Upstream's tests use shorter times than the defaults. */
const times = { cpuInitializationPeriod: 120_000, initialReadinessDelay: 10_000 };
const now = 0;

/** From one metric to a replica count. */
export const hpaReplicaCalculator: Adapter = async (testCase) => {
  const fields = new Fields(testCase, "case");
  const resource = fields.isNil("resource") ? "" : fields.string("resource");
  const pods = listOf(fields, "pods").map((pod) => podOf(pod, resource));
  const samples = new Map(listOf(fields, "metrics").map(sampleOf));
  if (fields.string("op") === "groupPods") {
    const { ready, unready, missing } = groupPods(pods, samples, resource, now, times);
    const sorted = (name: string) => (fields.isNil(name) ? [] : fields.strings(name).toSorted());
    fields.equal(ready.size, fields.number("readyPodCount"), "ready pods");
    fields.equal(unready.sort(), sorted("ignoredPods"), "unready pods");
    fields.equal(missing.sort(), sorted("missingPods"), "missing pods");
  } else {
    const metric = metricOf(fields, resource);
    const reading = fields.isNil("values")
      ? samples
      : fields.numbers("values").reduce((sum, value) => sum + value, 0);
    const workload = {
      now,
      current: fields.number("currentReplicas"),
      pods,
      times,
      tolerances: withDefaults().tolerances,
    };
    expectProposal(fields, () => propose(metric, reading, workload));
  }
  fields.finish();
};

function expectProposal(fields: Fields, run: () => ReturnType<typeof propose>): void {
  if (!fields.isNil("error")) {
    const { message } = fields.failure(run, "the proposal");
    const expected = fields.string("error");
    if (!message.includes(expected)) fields.equal(message, expected, "the error");
    return;
  }
  const { replicas, value, utilization = value } = run();
  fields.equal(replicas, fields.number("expectedReplicas"), "replicas");
  fields.equal(utilization, fields.number("expectedUtilization"), "utilization");
  if (!fields.isNil("expectedRawMilli"))
    fields.equal(value, fields.number("expectedRawMilli"), "average usage");
}

function metricOf(fields: Fields, name: string): MetricSpec {
  const op = fields.string("op");
  if (op === "resource") {
    return {
      type: "Resource",
      resource: {
        name,
        target: { type: "Utilization", averageUtilization: fields.number("targetUtilization") },
      },
    };
  }
  const value = `${fields.number("target")}m`;
  const target: MetricTarget =
    op === "object" || op === "external"
      ? { type: "Value", value }
      : { type: "AverageValue", averageValue: value };
  const source = { metric: { name: "qps" }, target };
  if (op === "podMetric") return { type: "Pods", pods: source };
  if (op === "external" || op === "externalPerPod") return { type: "External", external: source };
  if (op === "object" || op === "objectPerPod") {
    return {
      type: "Object",
      object: { ...source, describedObject: { kind: "Service", name: "web" } },
    };
  }
  return fields.unknown("op");
}

function podOf(fields: Fields, resource: string): Pod {
  const ago = (name: string) =>
    fields.isNil(name) ? undefined : timestamp(now - fields.number(name) * 1000);
  const deleting = !fields.isNil("deleting") && fields.boolean("deleting");
  const requests = fields.isNil("requestMilli")
    ? {}
    : { [resource]: `${fields.number("requestMilli")}m` };
  const lastTransitionTime = ago("readyTransitionAgoS");
  const pod: Pod = {
    metadata: {
      name: fields.string("name"),
      deletionTimestamp: deleting ? timestamp(now) : undefined,
    },
    spec: { containers: [container("app", requests)] },
    status: {
      phase: fields.json<PodStatus["phase"]>("phase"),
      startTime: ago("startedAgoS"),
      conditions: fields.isNil("ready")
        ? []
        : [
            {
              type: "Ready",
              status: fields.boolean("ready") ? "True" : "False",
              lastTransitionTime,
            },
          ],
    },
  };
  fields.finish();
  return pod;
}

function sampleOf(fields: Fields): [string, PodMetric] {
  const pod = fields.string("pod");
  const sample = {
    value: fields.number("valueMilli"),
    // Go's zero time is long ago.
    timestamp: fields.isNil("timestampAgoS")
      ? -Infinity
      : now - fields.number("timestampAgoS") * 1000,
    window: fields.isNil("windowS") ? 0 : fields.number("windowS") * 1000,
  };
  fields.finish();
  return [pod, sample];
}

const listOf = (fields: Fields, name: string) => (fields.isNil(name) ? [] : fields.list(name));
