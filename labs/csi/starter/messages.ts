import {
  RpcError,
  rpcCodeOf,
  type CSIVolume,
  type CapacityRange,
  type CloudDisk,
  type CreateVolumeRequest,
  type VolumeCapability,
} from "@reconcile/api";

// Helpers for the fields of requests. Given.

const GiB = 2 ** 30;
/** The largest disk that the cloud offers. */
const largest = 64 * 1024 * GiB;

/** Returns the request. Throws `INVALID_ARGUMENT` if any of the named fields is not set. */
export function requireFields<R extends object, K extends keyof R>(
  request: R,
  ...names: readonly K[]
): R & { readonly [N in K]-?: NonNullable<R[N]> } {
  for (const name of names) {
    const value: unknown = request[name];
    if (value === undefined || value === "" || (Array.isArray(value) && value.length === 0))
      throw new RpcError("INVALID_ARGUMENT", `${String(name)} is missing`);
  }
  return request as R & { readonly [N in K]-?: NonNullable<R[N]> };
}

/**
 * Returns the size for a new disk, or undefined if no size fits the range. Disk sizes are multiples
 * of 1 GiB. `least` is the size of the source, if the disk is a copy.
 */
export function diskSize(range: CapacityRange = {}, least = 0): number | undefined {
  const wanted = Math.max(range.requiredBytes || GiB, least);
  const size = Math.ceil(wanted / GiB) * GiB;
  return fits(range, size) && size <= largest ? size : undefined;
}

/** Whether this size is within the range. */
export function fits(range: CapacityRange = {}, sizeBytes: number): boolean {
  const { requiredBytes = 0, limitBytes = 0 } = range;
  if (requiredBytes < 0 || limitBytes < 0) return false;
  return sizeBytes >= requiredBytes && (limitBytes === 0 || sizeBytes <= limitBytes);
}

/** Serializes a volume capability, so that it can be compared or stored in a tag. */
export function capabilityText({ accessMode, mount, block }: VolumeCapability): string {
  if (block !== undefined) return `${accessMode.mode}/block`;
  const flags = (mount?.mountFlags ?? []).map(encodeURIComponent);
  return [accessMode.mode, mount?.fsType || "ext4", ...flags].join("/");
}

/**
 * Returns the options for `createDisk`: tags that record the request's capabilities and parameters,
 * and settings such as `iops`.
 */
export function diskOptions(request: CreateVolumeRequest) {
  return { tags: tagsOf(request), performance: performanceOf(request.mutableParameters) };
}

function tagsOf({ volumeCapabilities, parameters = {} }: CreateVolumeRequest) {
  return {
    capabilities: volumeCapabilities.map(capabilityText).join(" "),
    parameters: JSON.stringify(Object.entries(parameters).sort(([a], [b]) => (a < b ? -1 : 1))),
  };
}

/**
 * Whether the disk was created with the capabilities and parameters in this request. Does not
 * compare size or source.
 */
export function isCreatedFor({ tags }: CloudDisk, request: CreateVolumeRequest): boolean {
  const { parameters } = tagsOf(request);
  return supports(tags, request.volumeCapabilities) && tags.parameters === parameters;
}

export function supports(
  tags: CloudDisk["tags"],
  capabilities: readonly VolumeCapability[],
): boolean {
  const known = (tags.capabilities ?? "").split(" ");
  return capabilities.every((capability) => known.includes(capabilityText(capability)));
}

/**
 * Returns the settings that can change while a disk is in use. Throws `INVALID_ARGUMENT` for any
 * other setting.
 */
export function performanceOf(parameters: Readonly<Record<string, string>> = {}) {
  for (const name of Object.keys(parameters))
    if (name !== "iops" && name !== "throughput")
      throw new RpcError("INVALID_ARGUMENT", `${name} cannot be changed`);
  return parameters;
}

/**
 * Returns the options for `mount`. The same request always gives the same options, so you can
 * compare them with an existing mount's.
 */
export function mountOptions(capability: VolumeCapability, readonly = false): string[] {
  const flags = capability.mount?.mountFlags ?? [];
  return [...flags, ...(readonly ? ["ro"] : []), `x-csi=${capabilityText(capability)}`];
}

/** Whether several nodes may use the volume at the same time. */
export function isMultiNode({ accessMode }: VolumeCapability): boolean {
  return accessMode.mode.startsWith("MULTI_NODE_");
}

/** Whether several pods on one node may use the volume at the same time. */
export function isShared(capability: VolumeCapability): boolean {
  return isMultiNode(capability) || capability.accessMode.mode === "SINGLE_NODE_MULTI_WRITER";
}

/** Converts a disk to the volume in a CSI response. */
export function toVolume({ id, sizeBytes, sourceId }: CloudDisk): CSIVolume {
  const volume = { volumeId: id, capacityBytes: sizeBytes };
  if (sourceId === undefined) return volume;
  const contentSource = sourceId.startsWith("snap-")
    ? { snapshot: { snapshotId: sourceId } }
    : { volume: { volumeId: sourceId } };
  return { ...volume, contentSource };
}

/**
 * Waits for a call to the cloud, and turns its `ALREADY_EXISTS` into `ABORTED`. If the caller has
 * just checked for a duplicate, that error means that a concurrent call won the race.
 */
export async function pendingIfTaken<T>(call: Promise<T>): Promise<T> {
  try {
    return await call;
  } catch (error) {
    if (rpcCodeOf(error) !== "ALREADY_EXISTS") throw error;
    throw new RpcError("ABORTED", "another call for this volume is under way");
  }
}
