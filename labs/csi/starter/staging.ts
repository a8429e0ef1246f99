import {
  RpcError,
  type Mounter,
  type NodeStageVolumeRequest,
  type NodeUnstageVolumeRequest,
} from "@reconcile/api";
import { mountOptions, requireFields } from "./messages";
import { isMounted, unmountAll } from "./mounts";

/** Stage 4. Mounts an attached volume once for the whole node. */
export async function nodeStageVolume(
  mounter: Mounter,
  request: NodeStageVolumeRequest,
): Promise<void> {
  const { volumeId, stagingTargetPath, volumeCapability } = requireFields(
    request,
    "volumeId",
    "stagingTargetPath",
    "volumeCapability",
  );
  const device = await mounter.findDevice(volumeId);
  if (device === undefined) throw new RpcError("NOT_FOUND", `${volumeId} is not on this node`);
  // A raw block device needs no staging.
  if (volumeCapability.block !== undefined) return;
  const options = mountOptions(volumeCapability);
  throw new Error("not written yet: nodeStageVolume");
}

/** Stage 4. Unmounts the staging path. Succeeds if nothing is mounted there. */
export async function nodeUnstageVolume(
  mounter: Mounter,
  request: NodeUnstageVolumeRequest,
): Promise<void> {
  const { stagingTargetPath } = requireFields(request, "volumeId", "stagingTargetPath");
  throw new Error("not written yet: nodeUnstageVolume");
}
