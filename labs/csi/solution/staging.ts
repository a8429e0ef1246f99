import {
  RpcError,
  type Mounter,
  type NodeStageVolumeRequest,
  type NodeUnstageVolumeRequest,
} from "@reconcile/api";
import { mountOptions, requireFields } from "./messages";
import { isMounted, unmountAll } from "./mounts";

/**
 * Mounts an attached disk once for the whole node (spec.md, NodeStageVolume). A raw block device
 * needs no staging.
 */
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
  if (volumeCapability.block !== undefined) return;
  const options = mountOptions(volumeCapability);
  if (await isMounted(mounter, stagingTargetPath, options)) return;
  // Format only a blank disk. Formatting any other would destroy its data.
  if ((await mounter.getDiskFormat(device)) === undefined)
    await mounter.format(device, volumeCapability.mount?.fsType || "ext4");
  await mounter.mount(device, stagingTargetPath, options);
}

export async function nodeUnstageVolume(
  mounter: Mounter,
  request: NodeUnstageVolumeRequest,
): Promise<void> {
  const { stagingTargetPath } = requireFields(request, "volumeId", "stagingTargetPath");
  await unmountAll(mounter, stagingTargetPath);
}
