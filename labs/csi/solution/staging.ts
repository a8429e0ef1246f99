import {
  RpcError,
  type MountPoint,
  type Mounter,
  type NodeStageVolumeRequest,
  type NodeUnstageVolumeRequest,
} from "@reconcile/api";
import { mountOptions, requireFields } from "./messages";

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

/**
 * Whether the path is already mounted with these options. Throws `ALREADY_EXISTS` if it is mounted
 * with others.
 */
export async function isMounted(
  mounter: Mounter,
  path: string,
  options: readonly string[],
): Promise<boolean> {
  const [mount] = await mountsAt(mounter, path);
  if (mount === undefined) return false;
  if (mount.opts.join() !== options.join())
    throw new RpcError("ALREADY_EXISTS", `${path} is mounted for another use`);
  return true;
}

async function mountsAt(mounter: Mounter, path: string): Promise<MountPoint[]> {
  return (await mounter.list()).filter((mount) => mount.path === path);
}

export async function nodeUnstageVolume(
  mounter: Mounter,
  request: NodeUnstageVolumeRequest,
): Promise<void> {
  const { stagingTargetPath } = requireFields(request, "volumeId", "stagingTargetPath");
  await unmountAll(mounter, stagingTargetPath);
}

export async function unmountAll(mounter: Mounter, path: string): Promise<void> {
  for (const mount of await mountsAt(mounter, path)) await mounter.unmount(mount.path);
}
