import {
  RpcError,
  type CloudDisks,
  type CloudSnapshot,
  type VolumeContentSource,
} from "@reconcile/api";
import { requireFields } from "./messages";

// Snapshots and clones. Given. This is a finished part of the driver, which you can use as an
// example.

/** Returns the id of the snapshot or disk to copy from, or undefined for an empty volume. */
export function sourceIdOf(source: VolumeContentSource | undefined): string | undefined {
  return source?.snapshot?.snapshotId ?? source?.volume?.volumeId;
}

/**
 * Returns the snapshot or disk to copy from, with its size. Throws `NOT_FOUND` if it does not
 * exist.
 */
export async function findSource(
  cloud: CloudDisks,
  source: VolumeContentSource | undefined,
): Promise<{ readonly id: string; readonly sizeBytes: number } | undefined> {
  const id = sourceIdOf(source);
  if (id === undefined) return undefined;
  const found =
    source?.snapshot === undefined
      ? await cloud.getDisk(id)
      : (await cloud.listSnapshots()).find((snapshot) => snapshot.id === id);
  if (found === undefined) throw new RpcError("NOT_FOUND", `no source ${id}`);
  return found;
}

export interface CSISnapshot {
  readonly snapshotId: string;
  readonly sourceVolumeId: string;
  readonly sizeBytes: number;
  readonly creationTime: number;
  readonly readyToUse: boolean;
}

function toSnapshot({ id, diskId, sizeBytes, createdAt }: CloudSnapshot): CSISnapshot {
  const times = { creationTime: createdAt, readyToUse: true };
  return { snapshotId: id, sourceVolumeId: diskId, sizeBytes, ...times };
}

/** Creates a snapshot. As with volumes, there is at most one for each name. */
export async function createSnapshot(
  cloud: CloudDisks,
  request: { readonly name: string; readonly sourceVolumeId: string },
): Promise<{ readonly snapshot: CSISnapshot }> {
  const { name, sourceVolumeId } = requireFields(request, "name", "sourceVolumeId");
  const existing = (await cloud.listSnapshots()).find((snapshot) => snapshot.name === name);
  if (existing !== undefined && existing.diskId !== sourceVolumeId)
    throw new RpcError("ALREADY_EXISTS", `${name} is a snapshot of ${existing.diskId}`);
  return { snapshot: toSnapshot(existing ?? (await cloud.createSnapshot(name, sourceVolumeId))) };
}

export async function deleteSnapshot(
  cloud: CloudDisks,
  request: { readonly snapshotId: string },
): Promise<void> {
  const { snapshotId } = requireFields(request, "snapshotId");
  const snapshots = await cloud.listSnapshots();
  if (snapshots.some(({ id }) => id === snapshotId)) await cloud.deleteSnapshot(snapshotId);
}

export async function listSnapshots(cloud: CloudDisks): Promise<CSISnapshot[]> {
  return (await cloud.listSnapshots()).map(toSnapshot);
}
