// One story of failing nodes, played on our controller manager and on the real one. The kubelets are the lab's reference.
import { setTimeout } from "node:timers/promises";
import type { Clock, Node } from "@reconcile/api";
import { describe, expect, it } from "vitest";
import { Clientset } from "@/cluster/basics/client/client";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import { Cluster } from "@/cluster/kubernetes/cluster";
import { NodeLease, register } from "@/labs/node-health/solution/heartbeat";
import type { Measurement } from "@/labs/node-health/solution/nodes";
import { mergeStatus, StatusReporter } from "@/labs/node-health/solution/status";
import { Simulation } from "@/lib/sim";
import { drain } from "@/lib/sim/testing/drain";
import { apiServerMissing, startApiServer } from "@/scripts/shared/control-plane/api-server";
import { realClients } from "./real-clients";

/** The real controller's periods are this many times shorter than the defaults. */
const speed = 5;
const names = ["a1", "a2", "a3", "a4", "a5", "b1", "b2", "b3"];

type Behavior = "healthy" | "pressure" | "notReady" | "silent";

const healthy = "True False";
const broken = "False False not-ready:NoExecute not-ready:NoSchedule";
const spared = "Unknown Unknown unreachable:NoSchedule";
const evicted = "Unknown Unknown unreachable:NoExecute unreachable:NoSchedule";

interface Step {
  readonly rule: string;
  /** The kubelets that change their behavior. A key may list several. */
  readonly kubelets: Readonly<Record<string, Behavior>>;
  /** The nodes that change as a result: Ready, MemoryPressure and the taints. */
  readonly nodes: Readonly<Record<string, string>>;
  /** The least time until then, in ms. */
  readonly takes?: number;
  /** A node that may also have the NoExecute taint. */
  readonly mayBeEvicted?: string;
}

const story: readonly Step[] = [
  {
    rule: "pressure keeps new pods away, and Ready=False also evicts",
    kubelets: { a1: "pressure", b1: "notReady" },
    nodes: { a1: "True True memory-pressure:NoSchedule", b1: broken },
  },
  {
    rule: "silence makes the conditions Unknown, and swaps the taints",
    kubelets: { "a1 a2 b1": "silent" },
    nodes: { "a1 a2 b1": evicted },
  },
  {
    rule: "a partial disruption stops new taints, and keeps the old ones",
    kubelets: { a3: "silent", b1: "healthy" },
    nodes: { a3: spared, b1: healthy },
  },
  {
    rule: "a dead zone is emptied while another is alive, and two of three down is normal",
    kubelets: { "a4 a5 b2 b3": "silent" },
    nodes: { "a3 a4 a5 b2 b3": evicted },
    // The grace period and two intervals between taints, less the age of the last heartbeat.
    takes: 62_000,
  },
  {
    rule: "when every node looks dead, the NoExecute taints are removed",
    kubelets: { b1: "silent" },
    nodes: { [names.join(" ")]: spared },
    // Kubernetes taints a node in the round that finds it silent, and that round's cleanup misses the new taint.
    mayBeEvicted: "b1",
  },
  {
    rule: "evictions resume with the first ready node",
    kubelets: { b1: "healthy" },
    nodes: { "a1 a2 a3 a4 a5 b2 b3": evicted, b1: healthy },
  },
  {
    rule: "nodes that come back lose their taints",
    kubelets: { [names.join(" ")]: "healthy" },
    nodes: { [names.join(" ")]: healthy },
  },
];

const expand = <T>(byNames: Readonly<Record<string, T>>): Record<string, T> =>
  Object.fromEntries(
    Object.entries(byNames).flatMap(([keys, value]) => keys.split(" ").map((key) => [key, value])),
  );

function viewOf({ spec, status }: Node): string {
  const conditions = ["Ready", "MemoryPressure"].map(
    (wanted) => status?.conditions?.find(({ type }) => type === wanted)?.status,
  );
  const taints = (spec?.taints ?? []).map(({ key, effect }) => `${key.split("/")[1]}:${effect}`);
  return [...conditions, ...taints.sort()].join(" ");
}

const measurementOf = (behavior: Behavior | undefined): Measurement => ({
  allocatable: { pods: "10" },
  conditions: [
    { type: "MemoryPressure", status: behavior === "pressure" ? "True" : "False" },
    { type: "Ready", status: behavior === "notReady" ? "False" : "True" },
  ],
});

async function play(client: ClusterClient, clock: Clock): Promise<void> {
  const behaviors: Record<string, Behavior> = {};
  const kubelets = [];
  for (const name of names) {
    const measure = () => measurementOf(behaviors[name]);
    const metadata = { name, labels: { "topology.kubernetes.io/zone": name[0]! } };
    await register(client.nodes(), { metadata, status: mergeStatus({}, measure(), 0) }, clock);
    const lease = new NodeLease(client.leases("kube-node-lease"), name, clock);
    kubelets.push({
      name,
      lease,
      status: new StatusReporter(client.nodes(), name, clock, measure),
    });
  }
  const expected = expand({ [names.join(" ")]: healthy });
  for (const step of story) {
    Object.assign(behaviors, expand(step.kubelets));
    Object.assign(expected, expand(step.nodes));
    const start = clock.now();
    let matchedAt = Infinity;
    // The result must last for longer than one interval between two taints.
    while (clock.now() < matchedAt + 18_000) {
      const alive = kubelets.filter(({ name }) => behaviors[name] !== "silent");
      await Promise.allSettled(
        alive.flatMap(({ lease, status }) => [lease.renew(), status.sync()]),
      );
      await clock.sleep(4_000);
      const { items: nodes } = await client.nodes().list({});
      const views = Object.fromEntries(nodes.map((node) => [node.metadata?.name, viewOf(node)]));
      if (step.mayBeEvicted && views[step.mayBeEvicted] === evicted)
        views[step.mayBeEvicted] = spared;
      if (names.every((name) => views[name] === expected[name]))
        matchedAt = Math.min(matchedAt, clock.now());
      else if (matchedAt < Infinity || clock.now() > start + 200_000)
        expect(views, step.rule).toEqual(expected);
    }
    expect(matchedAt - start, step.rule).toBeGreaterThan(step.takes ?? 0);
  }
}

describe("the node lifecycle controller", () => {
  it("of our cluster follows the story", async () => {
    const sim = new Simulation({ seed: 1, drain, trace: { limit: 0 } });
    const { client } = new Cluster(sim, { nodes: [], addons: [] });
    await sim.advance(2_000);
    await sim.drive(() => play(client, sim.clock));
  }, 300_000);

  it.skipIf(apiServerMissing)(
    "of Kubernetes follows the same story",
    async () => {
      const controllerFlags = {
        controllers: "node-lifecycle-controller",
        "node-monitor-period": `${5 / speed}s`,
        "node-monitor-grace-period": `${50 / speed}s`,
        "node-eviction-rate": 0.1 * speed,
      };
      const server = await startApiServer({ controllers: true, controllerFlags });
      const start = Date.now();
      const clock: Clock = {
        now: () => speed * (Date.now() - start),
        sleep: (ms) => setTimeout(ms / speed),
        setTimer: () => expect.unreachable("the kubelets set no timers"),
      };
      try {
        const roundTripper = realClients(server).roundTrip;
        await play(new Clientset({ roundTripper, clock, qps: -1 }), clock);
      } finally {
        await server.stop();
      }
    },
    600_000,
  );
});
