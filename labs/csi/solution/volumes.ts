import {
  RpcError,
  type CloudDisk,
  type CloudDisks,
  type CreateVolumeRequest,
  type CreateVolumeResponse,
  type DeleteVolumeRequest,
} from "@reconcile/api";
import {
  diskOptions,
  diskSize,
  fits,
  isCreatedFor,
  pendingIfTaken,
  requireFields,
  toVolume,
} from "./messages";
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
    // Stage 2: an existing name may be used again only for a compatible request.
    if (!isCompatible(existing, request))
      throw new RpcError("ALREADY_EXISTS", `${name} is ${existing.id}, made for something else`);
    return { volume: toVolume(existing) };
  }
  // Stage 2: only a new disk needs its source, which may be deleted before a retry.
  const source = await findSource(cloud, request.volumeContentSource);
  const sizeBytes = diskSize(request.capacityRange, source?.sizeBytes);
  // Stage 2: the cloud offers only some sizes.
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

export async function deleteVolume(cloud: CloudDisks, request: DeleteVolumeRequest): Promise<void> {
  const { volumeId } = requireFields(request, "volumeId");
  // The cloud refuses to delete an attached disk, with the code that CSI requires.
  if ((await cloud.getDisk(volumeId)) !== undefined) await cloud.deleteDisk(volumeId);
}
