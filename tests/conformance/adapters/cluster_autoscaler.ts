import type { Node, Pod, PodDisruptionBudget, TopologySpreadConstraint } from "@reconcile/api";
import { nodeGroup } from "@/labs/cluster-autoscaler/fixtures";
import { planDrain } from "@/labs/cluster-autoscaler/solution/drain";
import { estimate } from "@/labs/cluster-autoscaler/solution/estimator";
import {
  byPriority,
  leastNodes,
  leastWaste,
  mostPods,
  type Expander,
} from "@/labs/cluster-autoscaler/solution/expanders";
import { isDaemonSetPod, isMirrorPod } from "@/labs/cluster-autoscaler/solution/pods";
import { nodeUtilization } from "@/labs/cluster-autoscaler/solution/scale_down";
import { Snapshot } from "@/labs/cluster-autoscaler/solution/snapshot";
import { schedulerFilters } from "@/cluster/kubernetes/controllers/cluster-autoscaler/scheduler-filters";
import { timeOf, timestamp } from "@/labs/world/apiserver/timestamp";
import { container, node, pod, selects } from "@/labs/world/manifests";
import { Fields } from "../fields";
import type { Adapter } from "../types";

const now = timeOf("2020-12-18T17:00:00Z");

const operations: Readonly<Record<string, (fields: Fields) => void>> = {
  drain: checkDrain,
  utilization: checkUtilization,
  estimate: checkEstimate,
  leastWaste: (fields) => checkExpander(fields, leastWaste),
  leastNodes: (fields) => checkExpander(fields, leastNodes),
  mostPods: (fields) => checkExpander(fields, mostPods),
  priority: (fields) =>
    checkExpander(fields, (options) => byPriority(options, priorityRules(fields))),
};

/** Which nodes to add, and which may go. */
export const clusterAutoscaler: Adapter = async (testCase) => {
  const fields = new Fields(testCase, "case");
  const check = operations[fields.string("op")] ?? fields.unknown("op");
  check(fields);
  fields.finish();
};

function checkDrain(fields: Fields): void {
  const pods = fields.manifest<Pod[] | null>("pods") ?? [];
  const plan = planDrain(pods, fields.manifest<PodDisruptionBudget[] | null>("budgets") ?? [], now);
  const expected = fields.object("expected");
  for (const list of ["move", "daemonSet", "onCompletion"] as const) {
    expected.equal(
      plan[list].map((each) => pods.indexOf(each)),
      expected.value(list),
      list,
    );
  }
  const blocking = plan.blocking
    ? { ...plan.blocking, pod: pods.indexOf(plan.blocking.pod) }
    : null;
  expected.equal(blocking, expected.value("blocking"), "the blocking pod");
  expected.finish();
}

function checkExpander(fields: Fields, expander: Expander): void {
  const pending = pod("pending", amountsOf(fields, "podCpu", "podMemory"));
  const options = each(fields, "options", (option) => ({
    group: nodeGroup(option.string("group"), 0, { template: node("template", amountsOf(option)) }),
    nodeCount: option.number("nodes"),
    pods: Array<Pod>(option.number("pods")).fill(pending),
  }));
  fields.equal(
    expander(options).map(({ group }) => group.id),
    fields.value("expected"),
    "the best groups",
  );
}

function priorityRules(fields: Fields) {
  return Object.entries(fields.json<Record<string, string[]> | null>("priorities") ?? {}).flatMap(
    ([priority, patterns]) =>
      patterns.map((pattern) => ({ priority: Number(priority), pattern: new RegExp(pattern) })),
  );
}

function checkUtilization(fields: Fields): void {
  const pods = each(fields, "pods", (entry): Pod => ({
    ...pod("app", amountsOf(entry)),
    metadata: {
      annotations: flag(entry, "mirror") ? { "kubernetes.io/config.mirror": "" } : {},
      ownerReferences: flag(entry, "daemonSet")
        ? [{ apiVersion: "apps/v1", kind: "DaemonSet", name: "ds", uid: "ds", controller: true }]
        : [],
      deletionTimestamp: entry.isNil("deletedMsAgo")
        ? undefined
        : timestamp(now - entry.number("deletedMsAgo")),
    },
  }));
  const daemonSets = flag(fields, "ignoreDaemonSetPods");
  const mirrors = flag(fields, "ignoreMirrorPods");
  const state = { name: "n1", node: node("n1", amountsOf(fields.object("node"))), pods };
  const actual = nodeUtilization(
    state,
    now,
    (pod) => (daemonSets && isDaemonSetPod(pod)) || (mirrors && isMirrorPod(pod)),
  );
  if (fields.isNil("expected")) {
    // Upstream returns an error for a node that doesn't report a resource.
    if (fields.has("error")) fields.value("error");
    return fields.equal(Number.isFinite(actual), false, "whether there is a utilization");
  }
  const expected = fields.number("expected");
  if (!(Math.abs(actual - expected) <= expected / 100))
    fields.equal(actual, expected, "utilization");
}

function checkEstimate(fields: Fields): void {
  const snapshot = new Snapshot(schedulerFilters());
  for (const existing of each(fields, "existingNodes", nodeOf)) snapshot.addNode(existing);
  const groups = each(fields, "groups", equalPods);
  const { nodeCount, pods } = estimate(
    snapshot,
    groups.flat(),
    nodeOf(fields.object("newNode")),
    fields.number("maxNodes") || Infinity,
  );
  const expected = fields.object("expected");
  expected.equal(nodeCount, expected.number("nodes"), "nodes");
  expected.equal(pods.length, expected.number("pods"), "pods");
  if (!expected.isNil("ofGroup"))
    expected.equal(pods, groups[expected.number("ofGroup")], "the placed pods");
  expected.finish();
}

function equalPods(fields: Fields, index: number): Pod[] {
  const app = `group-${index}`;
  const ports = fields.isNil("hostPort")
    ? []
    : [{ containerPort: 80, hostPort: fields.number("hostPort") }];
  const topologySpreadConstraints: TopologySpreadConstraint[] = fields.isNil("spread")
    ? []
    : [
        {
          ...fields.manifest<TopologySpreadConstraint>("spread"),
          ...selects(`app=${app}`),
          whenUnsatisfiable: "DoNotSchedule",
        },
      ];
  const containers = [{ ...container(app, amountsOf(fields, "cpu", "memoryBytes")), ports }];
  return Array.from({ length: fields.number("count") }, (_, i) =>
    pod(`${app}-${i}`, { labels: { app }, spec: { containers, topologySpreadConstraints } }),
  );
}

function nodeOf(fields: Fields): Node {
  return node("template", {
    cpu: `${fields.number("cpu")}m`,
    memory: `${fields.number("memoryMi")}Mi`,
    pods: `${fields.number("pods")}`,
    zone: fields.string("zone"),
  });
}

function amountsOf(fields: Fields, cpu = "cpu", memory = "memory") {
  const amount = (name: string) => (fields.isNil(name) ? 0 : fields.number(name));
  return { cpu: `${amount(cpu)}m`, memory: `${amount(memory)}` };
}

const flag = (fields: Fields, name: string) => !fields.isNil(name) && fields.boolean(name);

function each<T>(fields: Fields, name: string, read: (entry: Fields, index: number) => T): T[] {
  return (fields.isNil(name) ? [] : fields.list(name)).map((entry, index) => {
    const value = read(entry, index);
    entry.finish();
    return value;
  });
}
