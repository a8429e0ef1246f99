import {
  RpcError,
  rpcCodeOf,
  type CloudDisk,
  type CloudDisks,
  type CreateVolumeRequest,
  type CreateVolumeResponse,
  type DeleteVolumeRequest,
} from "@reconcile/api";
import { diskOptions, diskSize, fits, isCreatedFor, requireFields, toVolume } from "./messages";
import { findSource, sourceIdOf } from "./snapshots";

/**
 * Creates one disk for each name, even if the call is repeated (spec.md, CreateVolume). All state
 * is in the cloud: the disk's name, and tags that record its intended use.
 */
export async function createVolume(
  cloud: CloudDisks,
  request: CreateVolumeRequest,
): Promise<CreateVolumeResponse> {
  const { name } = requireFields(request, "name", "volumeCapabilities");
  const existing = (await cloud.listDisks()).find((disk) => disk.name === name);
  if (existing !== undefined) {
    if (!isCompatible(existing, request))
      throw new RpcError("ALREADY_EXISTS", `${name} is ${existing.id}, made for something else`);
    return { volume: toVolume(existing) };
  }
  const source = await findSource(cloud, request.volumeContentSource);
  const sizeBytes = diskSize(request.capacityRange, source?.sizeBytes);
  if (sizeBytes === undefined) throw new RpcError("OUT_OF_RANGE", "no disk has such a size");
  const options = { ...diskOptions(request), sizeBytes, sourceId: source?.id };
  const disk = await pendingIfTaken(cloud.createDisk(name, options));
  return { volume: toVolume(disk) };
}

function isCompatible(disk: CloudDisk, request: CreateVolumeRequest): boolean {
  return (
    fits(request.capacityRange, disk.sizeBytes) &&
    isCreatedFor(disk, request) &&
    disk.sourceId === sourceIdOf(request.volumeContentSource)
  );
}

/**
 * Turns `ALREADY_EXISTS` into `ABORTED`. The caller has just checked for a duplicate, so this error
 * means that a concurrent call won the race.
 */
export async function pendingIfTaken<T>(call: Promise<T>): Promise<T> {
  try {
    return await call;
  } catch (error) {
    if (rpcCodeOf(error) !== "ALREADY_EXISTS") throw error;
    throw new RpcError("ABORTED", "another call for this volume is under way");
  }
}

export async function deleteVolume(cloud: CloudDisks, request: DeleteVolumeRequest): Promise<void> {
  const { volumeId } = requireFields(request, "volumeId");
  // The cloud refuses to delete an attached disk, with the code that CSI requires.
  if ((await cloud.getDisk(volumeId)) !== undefined) await cloud.deleteDisk(volumeId);
}
