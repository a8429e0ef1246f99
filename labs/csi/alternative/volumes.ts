import {
  RpcError,
  rpcCodeOf,
  type CloudDisk,
  type CloudDisks,
  type CreateVolumeRequest,
  type CreateVolumeResponse,
  type DeleteVolumeRequest,
} from "@reconcile/api";
import * as messages from "./messages";
import * as snapshots from "./snapshots";

export async function createVolume(
  cloud: CloudDisks,
  request: CreateVolumeRequest,
): Promise<CreateVolumeResponse> {
  const { name } = messages.requireFields(request, "name", "volumeCapabilities");
  const existing = (await cloud.listDisks()).find((disk) => disk.name === name);
  if (existing && !matches(existing, request))
    throw new RpcError("ALREADY_EXISTS", `${name} was created for a different request`);
  return { volume: messages.toVolume(existing ?? (await provision(cloud, request))) };
}

export async function deleteVolume(cloud: CloudDisks, request: DeleteVolumeRequest): Promise<void> {
  const { volumeId } = messages.requireFields(request, "volumeId");
  await cloud.deleteDisk(volumeId).catch(ignoreNotFound);
}

export function ignoreNotFound(error: unknown): void {
  if (rpcCodeOf(error) !== "NOT_FOUND") throw error;
}

function matches(disk: CloudDisk, request: CreateVolumeRequest): boolean {
  return (
    disk.sourceId === snapshots.sourceIdOf(request.volumeContentSource) &&
    messages.isCreatedFor(disk, request) &&
    messages.fits(request.capacityRange, disk.sizeBytes)
  );
}

async function provision(cloud: CloudDisks, request: CreateVolumeRequest): Promise<CloudDisk> {
  const source = await snapshots.findSource(cloud, request.volumeContentSource);
  const sizeBytes = messages.diskSize(request.capacityRange, source?.sizeBytes);
  if (sizeBytes === undefined) throw new RpcError("OUT_OF_RANGE", "no disk has such a size");
  const options = { ...messages.diskOptions(request), sizeBytes, sourceId: source?.id };
  return cloud.createDisk(request.name, options).catch((error: unknown) => {
    if (rpcCodeOf(error) !== "ALREADY_EXISTS") throw error;
    throw new RpcError("ABORTED", `another call for ${request.name} is under way`);
  });
}
