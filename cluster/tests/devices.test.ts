import { beforeAll, expect, it } from "vitest";
import type { Pod } from "@reconcile/api";
import { gpuClass, newClaim, newSlice } from "@/labs/gpus/play/fixtures";
import { gangLabel, minCountLabel } from "@/labs/gpus/solution/objects";
import type { ResourceClaim } from "@/labs/gpus/solution/resources";
import { workloadRig } from "./helpers/workloads";

let rig: Awaited<ReturnType<typeof workloadRig>>;
const claims = () => rig.api<ResourceClaim>("resource.k8s.io/resourceclaims");
const pods = () => rig.api<Pod>("pods");

beforeAll(async () => {
  rig = await workloadRig();
  await rig.api("resource.k8s.io/deviceclasses", null).create("gpu", gpuClass);
  for (const node of ["n1", "n2"]) {
    await rig
      .api("resource.k8s.io/resourceslices", null)
      .create(node, newSlice(node, "gpu-0, gpu-1"));
  }
  const { spec } = newClaim("one");
  await rig.api("resource.k8s.io/resourceclaimtemplates").create("one", { spec: { spec } });
});

function createMember(name: string, minCount: number, source: object): Promise<Pod> {
  const labels = { [gangLabel]: name.slice(0, 1), [minCountLabel]: String(minCount) };
  return pods().create(name, {
    metadata: { name, labels },
    spec: {
      terminationGracePeriodSeconds: 1,
      resourceClaims: [{ name: "gpu", ...source }],
      containers: [{ name: "app", image: "train:1" }],
    },
  });
}

async function settled(ms = 3_000): Promise<{ bound: string; devices: string[] }> {
  await rig.sim.advance(ms);
  const bound = (await pods().list()).filter(({ spec }) => spec?.nodeName);
  const results = (await claims().list()).flatMap(
    ({ status }) => status?.allocation?.devices.results ?? [],
  );
  return {
    bound: bound.map(({ metadata }) => metadata?.name).join(" "),
    devices: results.map(({ pool, device }) => `${pool}/${device}`),
  };
}

it("places interleaved gangs whole, one after the other", async () => {
  const create = async (...names: string[]) => {
    for (const name of names) await createMember(name, 3, { resourceClaimTemplateName: "one" });
    return settled();
  };
  expect(await create("a0", "b0", "a1", "b1")).toEqual({ bound: "", devices: [] });
  await create("a2");
  const first = await create("b2");
  expect([first.bound, first.devices.length, new Set(first.devices).size]).toEqual([
    "a0 a1 a2",
    3,
    3,
  ]);
  for (const name of ["b0", "b1", "b2"]) {
    expect((await pods().get(name)).status?.conditions?.[0]?.message).toContain(
      "gang default/b needs 3 pods, and 1 could be placed: cannot allocate all claims.",
    );
  }

  for (const name of ["a0", "a1", "a2"]) await pods().delete(name);
  const second = await settled(6_000);
  expect([second.bound, second.devices.length]).toEqual(["b0 b1 b2", 3]);
  for (const name of ["b0", "b1", "b2"]) await pods().delete(name);
  expect(await settled(6_000)).toEqual({ bound: "", devices: [] });
});

it("allocates a gang's shared claim once, and releases it after a restart of the controller manager", async () => {
  await claims().create("shared", { spec: newClaim("shared").spec });
  for (const name of ["c0", "c1", "c2"])
    await createMember(name, 3, { resourceClaimName: "shared" });
  expect(await settled()).toMatchObject({ bound: "c0 c1 c2", devices: [expect.any(String)] });
  expect((await claims().get("shared")).status?.reservedFor).toHaveLength(3);

  const manager = rig.sim.process("controller-manager");
  manager.crash();
  for (const name of ["c0", "c1", "c2"]) await pods().delete(name);
  expect(await settled(5_000)).toMatchObject({ bound: "", devices: [expect.any(String)] });
  manager.restart();
  expect(await settled(35_000)).toEqual({ bound: "", devices: [] });
});

it.each([
  [
    { firstAvailable: [{ name: "big", deviceClassName: "gpu" }] },
    /firstAvailable: Forbidden: not simulated/,
  ],
  [
    { exactly: { deviceClassName: "gpu", adminAccess: true } },
    /adminAccess: Forbidden: not simulated/,
  ],
  [
    {
      exactly: {
        deviceClassName: "gpu",
        selectors: [{ cel: { expression: 'semver("1.0.0").major() == 1' } }],
      },
    },
    /semver is not simulated/,
  ],
])("refuses a request that it does not simulate: %j", async (request, message) => {
  const spec = { devices: { requests: [{ name: "gpu", ...request }] } };
  await expect(claims().create("refused", { spec })).rejects.toThrow(message);
});
