import { expect, it } from "vitest";
import { Simulation } from "@/lib/sim";
import { drain } from "@/lib/sim/testing/drain";
import { VolumeManager, type VolumeManagerOptions } from "./volume-manager";

it("mounts a volume again only after a slow unmount has finished", async () => {
  const sim = new Simulation({ seed: 1, drain });
  const pod = { spec: { volumes: [{ persistentVolumeClaim: { claimName: "data" } }] } };
  const volume = { metadata: { name: "pv" }, spec: { csi: { driver: "d", volumeHandle: "h" } } };
  const node = { status: { volumesAttached: [{ name: "kubernetes.io/csi/d^h" }] } };
  const done = async () => ({});
  let podIsKnown = true;
  const kubelet = sim.spawn("n1", ({ clock, disk, log }) => {
    const manager = new VolumeManager({
      clock,
      disk,
      log,
      nodeName: "n1",
      onMount() {},
      podOf: () => (podIsKnown ? pod : undefined),
      runtime: { runPodSandbox: async () => "sandbox", listPodSandbox: async () => [] },
      driver: {
        nodeStageVolume: done,
        nodePublishVolume: done,
        nodeUnpublishVolume: done,
        nodeUnstageVolume: () => clock.sleep(5_000),
      },
      client: {
        claims: () => ({ get: async () => ({ spec: { volumeName: "pv" } }) }),
        volumes: () => ({ get: async () => volume }),
        nodes: () => ({ get: async () => node, updateStatus: async () => node }),
      },
    } as unknown as VolumeManagerOptions);
    return { manager, start: () => manager.run() };
  });
  const metadata = { uid: "u", name: "db", namespace: "default", attempt: 0 };
  const startPod = () =>
    sim.drive(async () => kubelet.component?.manager.runtime.runPodSandbox({ metadata }));
  await sim.advance(10);
  await startPod();

  // As after a restart, before the kubelet has listed its pods.
  podIsKnown = false;
  await sim.advance(2_000);
  podIsKnown = true;
  await expect(startPod()).rejects.toThrow("is being unmounted");
  await sim.advance(10_000);
  expect(await startPod()).toBe("sandbox");
  expect(Object.keys(kubelet.durable())).toHaveLength(1);
});
