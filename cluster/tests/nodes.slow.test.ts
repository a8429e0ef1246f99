import { describe, expect, it } from "vitest";
import { Simulation } from "@/lib/sim";
import { drain } from "@/lib/sim/testing/drain";
import { Cluster, newNode } from "@/cluster/kubernetes/cluster";
import { replicaSet } from "@/cluster/stress-tests/control-plane-crashes";

async function start() {
  const sim = new Simulation({ seed: 1, drain, trace: { limit: 0 } });
  const cluster = new Cluster(sim, { nodes: ["n1", "n2"].map((name) => newNode(name)) });
  const { client } = cluster;
  await sim.advance(1_000);
  await sim.drive(() => client.replicaSets("default").create(replicaSet("web", 4)));
  await sim.advance(5_000);
  const readyOf = (conditions: readonly { type: string; status: string }[] = []) =>
    conditions.find(({ type }) => type === "Ready")?.status;
  const pods = async () => (await sim.drive(() => client.pods("default").list({}))).items;
  return {
    sim,
    cluster,
    pods,
    /** The condition Ready of a node, of its pods, and what keeps new ones away. */
    async seen(name: string) {
      const { status, spec } = await sim.drive(() => client.nodes().get(name));
      const here = (await pods()).filter((pod) => pod.spec?.nodeName === name);
      return {
        node: readyOf(status?.conditions),
        pods: [...new Set(here.map((pod) => readyOf(pod.status?.conditions)))],
        taints: (spec?.taints ?? []).map(({ key, effect }) => `${key}:${effect}`),
      };
    },
  };
}

const well = { node: "True", pods: ["True"], taints: [] };

describe("a node", () => {
  it("counts as unreachable while its kubelet is silent, and its pods run on", async () => {
    const { sim, cluster, seen } = await start();
    expect(await seen("n1")).toEqual(well);
    cluster.process("n1").crash();
    await sim.advance(40_000);
    expect(await seen("n1")).toEqual(well);
    await sim.advance(30_000);
    expect(await seen("n1")).toEqual({
      node: "Unknown",
      pods: ["False"],
      taints: ["NoSchedule", "NoExecute"].map(
        (effect) => `node.kubernetes.io/unreachable:${effect}`,
      ),
    });
    expect(await seen("n2")).toEqual(well);
    const containers = await cluster.machines.get("n1")!.runtime.listContainers();
    expect(containers.map(({ state }) => state)).toEqual([
      "CONTAINER_RUNNING",
      "CONTAINER_RUNNING",
    ]);
    cluster.process("n1").restart();
    await sim.advance(20_000);
    expect(await seen("n1")).toEqual(well);
  });

  it("says again that a pod is ready when somebody else has written that it is not", async () => {
    const { sim, cluster, pods, seen } = await start();
    const [pod] = await pods();
    const status = { conditions: [{ type: "Ready", status: "False" }] };
    await sim.drive(() =>
      cluster.client
        .pods("default")
        .patch(pod?.metadata?.name ?? "", "application/merge-patch+json", { status }, {}, "status"),
    );
    await sim.advance(11_000);
    expect(await seen(pod?.spec?.nodeName ?? "")).toEqual(well);
  });

  it("is deleted with its pods when its machine is gone, and they start elsewhere", async () => {
    const { sim, cluster, pods } = await start();
    cluster.lose("n1");
    await sim.advance(150_000);
    const { items } = await sim.drive(() => cluster.client.nodes().list({}));
    expect(items.map(({ metadata }) => metadata?.name)).toEqual(["n2"]);
    expect((await pods()).map(({ spec, status }) => `${spec?.nodeName} ${status?.phase}`)).toEqual(
      Array.from({ length: 4 }, () => "n2 Running"),
    );
  });
});
