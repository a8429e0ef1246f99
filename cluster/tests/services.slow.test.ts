import { describe, expect, it } from "vitest";
import { Simulation } from "@/lib/sim";
import { drain } from "@/lib/sim/testing/drain";
import type { Service } from "@reconcile/api";
import { Cluster, newNode } from "@/cluster/kubernetes/cluster";
import { replicaSet } from "@/cluster/stress-tests/control-plane-crashes";

const web = (more: Service["spec"] = {}): Service => ({
  metadata: { name: "web" },
  spec: { selector: { app: "web" }, ports: [{ port: 80, targetPort: 8080 }], ...more },
});

/** A node has room for 40 pods. */
async function start(replicas: number, nodes = ["n1", "n2"]) {
  const sim = new Simulation({ seed: 1, drain, trace: { limit: 0 } });
  const cluster = new Cluster(sim, { nodes: nodes.map((name) => newNode(name)) });
  const services = cluster.client.services("default");
  const sets = cluster.client.replicaSets("default");
  await sim.advance(1_000);
  await sim.drive(() => sets.create(replicaSet("web", replicas)));
  return {
    sim,
    cluster,
    services,
    scale: async (count: number) => {
      const set = await sets.get("web");
      await sets.update({ ...set, spec: { ...set.spec!, replicas: count } });
    },
    /** Where packets to the Service go from each node, and where its ready pods are. */
    ways: async ({ spec }: Service) => {
      const { items } = await sim.drive(() => cluster.client.pods("default").list({}));
      const address = `TCP ${spec?.clusterIP}:80`;
      return {
        nodes: [...cluster.machines.values()].map(({ netfilter }) =>
          netfilter.chains
            .get(address)
            ?.rules[0]?.to?.map(({ ip, port }) => `${ip}:${port}`)
            .sort(),
        ),
        pods: items.map(({ status }) => `${status?.podIP}:8080`).sort(),
      };
    },
  };
}

describe("a Service", () => {
  it("leads from every node to the pods that are ready, and follows them", async () => {
    const { sim, services, scale, ways } = await start(5);
    const service = await sim.drive(() => services.create(web()));
    await sim.advance(5_000);
    const before = await ways(service);
    expect(before.pods).toHaveLength(5);
    expect(new Set(before.pods).size).toBe(5);
    expect(before.nodes).toEqual([before.pods, before.pods]);
    await sim.drive(() => scale(2));
    await sim.advance(5_000);
    const after = await ways(service);
    expect(after.pods).toHaveLength(2);
    expect(after.nodes).toEqual([after.pods, after.pods]);
  });

  it("does not select pods with the same labels in another namespace", async () => {
    const { sim, cluster, services, ways } = await start(2);
    const service = await sim.drive(() => services.create(web()));
    await sim.drive(() =>
      cluster.client.pods("kube-system").create({
        metadata: { name: "stranger", labels: { app: "web" } },
        spec: replicaSet("web", 1).spec!.template!.spec!,
      }),
    );
    await sim.advance(5_000);
    const stranger = await sim.drive(() => cluster.client.pods("kube-system").get("stranger"));
    expect(stranger.status?.phase).toBe("Running");
    const { nodes, pods } = await ways(service);
    expect(nodes).toEqual([pods, pods]);
  });

  it("has its endpoints in slices of a hundred", async () => {
    const { sim, cluster, services, scale } = await start(105, ["n1", "n2", "n3"]);
    await sim.drive(() => services.create(web()));
    await sim.advance(10_000);
    const slices = async () => {
      const { items } = await sim.drive(() =>
        cluster.client
          .endpointSlices("default")
          .list({ labelSelector: "kubernetes.io/service-name=web" }),
      );
      return items.map(({ endpoints }) => endpoints.length).sort((a, b) => a - b);
    };
    expect(await slices()).toEqual([5, 100]);
    await sim.drive(() => scale(0));
    await sim.advance(10_000);
    expect(await slices()).toEqual([0]);
  });

  it("gets an address that no other Service has, and keeps it until it is deleted", async () => {
    const { sim, cluster, services } = await start(0);
    const first = await sim.drive(() => services.create(web({ clusterIP: "10.96.0.10" })));
    expect(first.spec).toMatchObject({ clusterIP: "10.96.0.10", clusterIPs: ["10.96.0.10"] });
    const create = (name: string, clusterIP: string) =>
      sim.settle(services.create({ ...web({ clusterIP }), metadata: { name } }));
    for (const [ip, why] of [
      ["10.96.0.10", "provided IP is already allocated"],
      ["10.1.0.1", "the provided network does not match the current range"],
    ] as const) {
      expect(await create("other", ip)).toMatchObject({
        kind: "rejected",
        error: {
          status: {
            code: 422,
            message: `Service "other" is invalid: spec.clusterIPs: Invalid value: ["${ip}"]: failed to allocate IP ${ip}: ${why}`,
          },
        },
      });
    }
    expect(await create("headless", "None")).toMatchObject({
      value: { spec: { clusterIP: "None" } },
    });
    // Nothing is said of the address.
    const { clusterIP: _, clusterIPs: __, ...spec } = { ...first.spec };
    await sim.drive(() => services.update({ ...first, spec: { ...spec, selector: { app: "x" } } }));
    expect((await sim.drive(() => services.get("web"))).spec?.clusterIP).toBe("10.96.0.10");
    await sim.drive(() => services.delete("web"));
    const addresses = cluster.client.resource("networking.k8s.io", "v1", "ipaddresses", undefined);
    await sim.advance(1_000);
    // Only the address of the Service `kubernetes` is left.
    expect((await sim.drive(() => addresses.list({}))).items).toMatchObject([
      { metadata: { name: "10.96.0.1" } },
    ]);
    expect(await create("other", "10.96.0.10")).toMatchObject({ kind: "resolved" });
  });

  it("is forgotten by a kube-proxy that was down when it was deleted", async () => {
    const { sim, cluster, services } = await start(1);
    await sim.drive(() => services.create(web()));
    await sim.advance(3_000);
    const { netfilter } = cluster.machines.get("n1")!;
    const ports = () => [...netfilter.chains.values()].map(({ port }) => port.name).sort();
    const both = ["default/kubernetes:https", "default/web:"];
    expect(ports()).toEqual(both);
    const proxy = cluster.process("kube-proxy-n1");
    proxy.crash();
    await sim.drive(() => services.delete("web"));
    expect(ports()).toEqual(both);
    proxy.restart();
    await sim.advance(1_000);
    expect(ports()).toEqual(["default/kubernetes:https"]);
  });
});
