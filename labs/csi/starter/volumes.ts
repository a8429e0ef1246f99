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
 * Stage 1: creates one disk for each name, even if the call is repeated. Stage 2: returns the right
 * error for a request that cannot be fulfilled.
 */
export async function createVolume(
  cloud: CloudDisks,
  request: CreateVolumeRequest,
): Promise<CreateVolumeResponse> {
  const { name } = requireFields(request, "name", "volumeCapabilities");
  throw new Error("not written yet: createVolume");
}

/** Stage 1. Deletes a volume. Succeeds if there is no such volume. */
export async function deleteVolume(cloud: CloudDisks, request: DeleteVolumeRequest): Promise<void> {
  const { volumeId } = requireFields(request, "volumeId");
  throw new Error("not written yet: deleteVolume");
}

/** Given. Whether a disk has the size, capabilities, parameters and source that a request asks for. */
function isCompatible(disk: CloudDisk, request: CreateVolumeRequest): boolean {
  return (
    fits(request.capacityRange, disk.sizeBytes) &&
    isCreatedFor(disk, request) &&
    disk.sourceId === sourceIdOf(request.volumeContentSource)
  );
}
