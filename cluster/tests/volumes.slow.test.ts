import { describe, expect, it } from "vitest";
import { Simulation } from "@/lib/sim";
import { drain } from "@/lib/sim/testing/drain";
import type { Pod, StorageClass } from "@reconcile/api";
import { newEventRecorder } from "@/cluster/basics/client/event-recorder";
import { Cluster, newNode } from "@/cluster/kubernetes/cluster";

const pod = (name: string, node: string): Pod => ({
  metadata: { name },
  spec: {
    nodeSelector: { "kubernetes.io/hostname": node },
    containers: [{ name, image: "db:1" }],
    volumes: [{ name: "data", persistentVolumeClaim: { claimName: "data" } }],
  },
});

/** A cluster of two nodes with a claim, for which a volume has been made. */
async function start() {
  const sim = new Simulation({ seed: 1, drain, trace: { limit: 0 } });
  const cluster = new Cluster(sim, {
    nodes: ["n1", "n2"].map((name) => newNode(name)),
    addons: ["kube-proxy", "cloud"],
    parts: { eventRecorder: newEventRecorder },
  });
  const { client } = cluster;
  const pods = client.pods("default");
  await sim.advance(1_000);
  await sim.drive(() =>
    client.resource<StorageClass>("storage.k8s.io", "v1", "storageclasses", undefined).create({
      metadata: { name: "disks" },
      provisioner: "disks.csi.reconcile",
    }),
  );
  await sim.drive(() =>
    client.claims("default").create({
      metadata: { name: "data" },
      spec: {
        storageClassName: "disks",
        accessModes: ["ReadWriteOnce"],
        resources: { requests: { storage: "5Gi" } },
      },
    }),
  );
  await sim.advance(1_000);
  const [disk] = await cluster.cloud.disks.listDisks();
  return {
    sim,
    cluster,
    pods,
    disk,
    /** Where the disk is attached, and where it is mounted. */
    places: async () => ({
      attached: (await cluster.cloud.disks.listDisks()).map(({ attachments }) =>
        attachments.map(({ node }) => node),
      ),
      mounted: [...cluster.machines.values()].flatMap(({ name, storage }) =>
        storage.uses(disk?.id ?? "") ? [name] : [],
      ),
      lost: cluster.cloud.disks.accidents,
    }),
    phase: async (name: string) => (await sim.drive(() => pods.get(name))).status?.phase,
  };
}

describe("a claim", () => {
  it("gets a disk, which is deleted with it", async () => {
    const { sim, cluster, disk } = await start();
    expect(disk?.sizeBytes).toBe(5 * 2 ** 30);
    const claims = cluster.client.claims("default");
    expect(await sim.drive(() => claims.get("data"))).toMatchObject({
      spec: { volumeName: disk?.name },
      status: { phase: "Bound", capacity: { storage: "5Gi" } },
    });
    await sim.drive(() => claims.delete("data"));
    await sim.advance(2_000);
    expect(await cluster.cloud.disks.listDisks()).toEqual([]);
    expect((await sim.drive(() => cluster.client.volumes().list({}))).items).toEqual([]);
  });

  it("has its disk attached and mounted where its pod runs, and nowhere else", async () => {
    const { sim, pods, places, phase } = await start();
    await sim.drive(() => pods.create(pod("first", "n1")));
    await sim.advance(3_000);
    expect([await phase("first"), await places()]).toEqual([
      "Running",
      { attached: [["n1"]], mounted: ["n1"], lost: [] },
    ]);
    // One node has it at a time: the second pod waits for the first to end.
    await sim.drive(() => pods.create(pod("second", "n2")));
    await sim.advance(20_000);
    expect([await phase("second"), await places()]).toEqual([
      "Pending",
      { attached: [["n1"]], mounted: ["n1"], lost: [] },
    ]);
    await sim.drive(() => pods.delete("first"));
    await sim.advance(20_000);
    expect([await phase("second"), await places()]).toEqual([
      "Running",
      { attached: [["n2"]], mounted: ["n2"], lost: [] },
    ]);
    await sim.drive(() => pods.delete("second"));
    await sim.advance(5_000);
    expect(await places()).toEqual({ attached: [[]], mounted: [], lost: [] });
  });

  it("moves from a lost node once that is tainted as out of service", async () => {
    const { sim, cluster, pods, places } = await start();
    await sim.drive(() => pods.create(pod("first", "n1")));
    await sim.advance(3_000);
    cluster.process("n1").crash();
    await sim.drive(() => pods.delete("first"));
    await sim.drive(() => pods.create(pod("second", "n2")));
    await sim.advance(90_000);
    expect((await places()).attached).toEqual([["n1"]]);
    const events = await sim.drive(() => cluster.client.events("default").list({}));
    expect(events.items.find(({ reason }) => reason === "FailedAttachVolume")).toMatchObject({
      involvedObject: { name: "second" },
      message: expect.stringMatching(/^Multi-Attach error .* already used by pod\(s\) first$/),
    });

    const taints = [{ key: "node.kubernetes.io/out-of-service", effect: "NoExecute" }];
    await sim.drive(() =>
      cluster.client.nodes().patch("n1", "application/merge-patch+json", { spec: { taints } }),
    );
    await sim.advance(40_000);
    const { items } = await sim.drive(() => pods.list({}));
    expect(items.map(({ metadata }) => metadata?.name)).toEqual(["second"]);
    expect((await places()).attached).toEqual([["n2"]]);
  });

  it("loses its disk when the pod is gone, also if the kubelet was down meanwhile", async () => {
    const { sim, cluster, pods, places } = await start();
    await sim.drive(() => pods.create(pod("first", "n1")));
    await sim.advance(3_000);
    cluster.process("n1").crash();
    await sim.drive(() => pods.delete("first", { gracePeriodSeconds: 0 }));
    await sim.advance(5_000);
    expect(await places()).toEqual({ attached: [["n1"]], mounted: ["n1"], lost: [] });
    cluster.process("n1").restart();
    await sim.advance(5_000);
    expect(await places()).toEqual({ attached: [[]], mounted: [], lost: [] });
  });
});
