import type { Node, Pod } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { gangLabel, minCountLabel, type Device, type Evaluate } from "../starter/objects";
import type {
  DeviceClass,
  DeviceConstraint,
  DeviceSelector,
  PublishedDevice,
  ResourceClaim,
  ResourceSlice,
} from "../starter/resources";

export const driver = "gpu.example.com";
export const island = `${driver}/island`;

export const isGpu = `device.driver == "${driver}"`;
export const isLarge = `device.attributes["${driver}"].model == "large"`;
export const isSmall = `device.attributes["${driver}"].model == "small"`;
export const isOnIslandOne = `device.attributes["${driver}"].island == 1`;

function read({ slice, attributes }: Device, name: string): string | number | undefined {
  const value = slice.spec.driver === driver ? attributes?.[name] : undefined;
  if (!value) throw new Error(`no such key: ${name}`);
  return value.string ?? value.int;
}

/**
 * The meaning of each selector that the tests use, so that the lab needn't load a CEL library. A
 * test of the cluster compares these with its CEL evaluator.
 */
export const meanings: Readonly<Record<string, (device: Device) => boolean>> = {
  [isGpu]: ({ slice }) => slice.spec.driver === driver,
  [isLarge]: (device) => read(device, "model") === "large",
  [isSmall]: (device) => read(device, "model") === "small",
  [isOnIslandOne]: (device) => read(device, "island") === 1,
};

export const evaluate: Evaluate = (expression, device) => meanings[expression]!(device);

export const selectors = (...expressions: string[]): DeviceSelector[] =>
  expressions.map((expression) => ({ cel: { expression } }));

export const gpuClass: DeviceClass = frozen({
  metadata: { name: "gpu" },
  spec: { selectors: selectors(isGpu) },
});

export const newNode = (name: string, labels: Record<string, string> = {}): Node => ({
  metadata: { name, labels },
});

/** Parses a name, a model and an island, as in `gpu-0 large 1`. The last two are optional. */
function parseDevice(text: string): PublishedDevice {
  const [name = "", model, group] = text.split(" ");
  const attributes = {
    ...(model && { model: { string: model } }),
    ...(group && { island: { int: Number(group) } }),
  };
  return { name, attributes };
}

/** A slice of the pool with the node's name. `devices` are separated by commas. */
export function newSlice(
  nodeName: string,
  devices: string,
  spec: Partial<ResourceSlice["spec"]> = {},
): ResourceSlice {
  const pool = { name: nodeName, generation: 1, resourceSliceCount: 1 };
  const parsed = devices ? { devices: devices.split(", ").map(parseDevice) } : {};
  return { spec: { driver, pool, nodeName, ...parsed, ...spec } };
}

export function newClaim(
  name: string,
  count = 1,
  constraints: DeviceConstraint[] = [],
): ResourceClaim {
  const requests = [{ name: "gpus", exactly: { deviceClassName: "gpu", count } }];
  return {
    metadata: { namespace: "default", name, uid: `uid-${name}`, resourceVersion: "1" },
    spec: { devices: { requests, constraints } },
  };
}

/** A copy of the claim at another version, with these devices of n1. */
export function versioned(
  claim: ResourceClaim,
  version: number,
  ...devices: string[]
): ResourceClaim {
  const results = devices.map((device) => ({ request: "gpus", driver, pool: "n1", device }));
  return frozen({
    ...claim,
    metadata: { ...claim.metadata, resourceVersion: String(version) },
    status: results.length > 0 ? { allocation: { devices: { results } } } : {},
  });
}

/** The pod `a-0` belongs to the gang `a`, unless `minCount` is undefined. */
export function newPod(name: string, minCount?: number, namespace = "default"): Pod {
  const labels = { [gangLabel]: name.replace(/-\d+$/, ""), [minCountLabel]: String(minCount) };
  return {
    metadata: { namespace, name, uid: `uid-${namespace}-${name}`, ...(minCount && { labels }) },
    spec: { containers: [] },
  };
}

export const onNode = (pod: Pod, nodeName: string): Pod => ({
  ...pod,
  spec: { containers: [], nodeName },
});
