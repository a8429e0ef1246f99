import { describe, expect, it } from "vitest";
import type { HorizontalPodAutoscalerSpec } from "@reconcile/api";
import { hpaSpec } from "@/labs/hpa/play";
import { container } from "@/labs/world/manifests";
import { Simulation } from "@/lib/sim";
import { drain } from "@/lib/sim/testing/drain";
import { Cluster, newNode, type ClusterOptions } from "@/cluster/kubernetes/cluster";
import { autoscalingParts } from "@/cluster/kubernetes/processes/autoscaling-parts";
import { loadAnnotation } from "@/cluster/kubernetes/controllers/hpa/simulated-load";

/** One 4-core node, and a Deployment of one pod that requests a core. */
async function start(options: Partial<ClusterOptions> = {}) {
  const sim = new Simulation({ seed: 1, drain, trace: { limit: 0 } });
  const cluster = new Cluster(sim, {
    nodes: [newNode("n1")],
    addons: [],
    autoscaling: {},
    ...options,
  });
  const deployments = cluster.client.deployments("default");
  const hpas = cluster.client.horizontalPodAutoscalers("default");
  const labels = { app: "web" };
  const template = {
    metadata: { labels },
    spec: { containers: [container("web", { cpu: "1" })], terminationGracePeriodSeconds: 1 },
  };
  await sim.advance(1_000);
  await sim.drive(() =>
    deployments.create({
      metadata: { name: "web" },
      spec: { selector: { matchLabels: labels }, template },
    }),
  );
  return {
    sim,
    cluster,
    autoscale: (spec: Partial<HorizontalPodAutoscalerSpec>) =>
      sim.drive(() => hpas.create({ metadata: { name: "web" }, spec: hpaSpec(spec) })),
    status: async () => (await sim.drive(() => hpas.get("web"))).status,
    /** Patches the Deployment, waits, and returns the node of each pod. */
    async podsAfter(seconds: number, patch: object = {}) {
      await sim.drive(() => deployments.patch("web", "application/merge-patch+json", patch));
      await sim.advance(seconds * 1000);
      const { items } = await sim.drive(() => cluster.client.pods("default").list({}));
      return items.map(({ spec }) => spec?.nodeName).sort();
    },
  };
}

const load = (metric: string, total: string) => ({
  metadata: { annotations: { [loadAnnotation(metric)]: total } },
});
const because = (reason: string): unknown => expect.objectContaining({ reason });

describe("an HPA", () => {
  it("follows the load, and says why when it doesn't", async () => {
    const { autoscale, podsAfter, status } = await start();
    await autoscale({ behavior: { scaleDown: { stabilizationWindowSeconds: 40 } } });
    expect(await podsAfter(20)).toHaveLength(1);
    expect((await status())?.currentMetrics?.[0]?.resource?.current.averageUtilization).toBe(0);
    expect(await podsAfter(30, load("cpu", "2"))).toHaveLength(3);
    expect(await podsAfter(30, load("cpu", "300m"))).toHaveLength(3);
    expect((await status())?.conditions).toContainEqual(because("ScaleDownStabilized"));
    expect((await status())?.currentMetrics?.[0]?.resource?.current.averageUtilization).toBe(10);
    expect(await podsAfter(30)).toHaveLength(1);
  });

  it("goes to zero and back, but only on a metric that exists without pods", async () => {
    const { autoscale, podsAfter } = await start();
    await expect(autoscale({ minReplicas: 0 })).rejects.toThrow("spec.minReplicas");
    await autoscale({
      minReplicas: 0,
      behavior: { scaleDown: { stabilizationWindowSeconds: 0 } },
      metrics: [
        {
          type: "External",
          external: {
            metric: { name: "jobs" },
            target: { type: "AverageValue", averageValue: "30" },
          },
        },
      ],
    });
    expect(await podsAfter(25, load("jobs", "0"))).toHaveLength(0);
    expect(await podsAfter(10, load("jobs", "50"))).toHaveLength(2);
  });

  it("runs a replaced part", async () => {
    const { autoscale, podsAfter } = await start({
      parts: {
        podAutoscaler: () => ({
          decide: () => ({ replicas: 2, reason: "DesiredWithinRange" }),
          scaled() {},
        }),
      },
    });
    await autoscale({});
    expect(await podsAfter(2)).toHaveLength(2);
  });
});

it("the cluster autoscaler adds a node for a pending pod, and drains it once there is room elsewhere", async () => {
  const { sim, cluster, podsAfter } = await start({
    addons: ["cloud"],
    autoscaling: {
      nodeGroups: [{ id: "pool", minSize: 0, maxSize: 3, template: newNode("template") }],
    },
    parts: {
      // The reference on a fast clock, so that its ten-minute wait takes one.
      clusterAutoscaler(options) {
        const reference = autoscalingParts.clusterAutoscaler(options);
        return {
          runOnce: (view) => reference.runOnce({ ...view, now: view.now * 10 }),
          scaleDownFailed: (now) => reference.scaleDownFailed(now * 10),
        };
      },
    },
  });
  const cordon = (unschedulable: boolean) =>
    sim.drive(() =>
      cluster.client
        .nodes()
        .patch("n1", "application/merge-patch+json", { spec: { unschedulable } }),
    );
  expect(await podsAfter(3)).toEqual(["n1"]);
  await cordon(true);
  expect(await podsAfter(42, { spec: { replicas: 2 } })).toEqual(["n1", "n2"]);
  await cordon(false);
  expect(await podsAfter(30)).toEqual(["n1", "n2"]);
  expect([...cluster.machines.keys()]).toEqual(["n1", "n2"]);
  expect(await podsAfter(80)).toEqual(["n1", "n1"]);
  expect([...cluster.machines.keys()]).toEqual(["n1"]);
});
