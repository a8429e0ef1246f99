import {
  RpcError,
  type Mounter,
  type NodePublishVolumeRequest,
  type NodeUnpublishVolumeRequest,
} from "@reconcile/api";
import { isShared, mountOptions, requireFields } from "./messages";
import { isMounted, unmountAll } from "./mounts";

/** Makes a staged volume available to one pod (spec.md, NodePublishVolume). */
export async function nodePublishVolume(
  mounter: Mounter,
  request: NodePublishVolumeRequest,
): Promise<void> {
  const { volumeId, targetPath, volumeCapability } = requireFields(
    request,
    "volumeId",
    "targetPath",
    "volumeCapability",
  );
  const { stagingTargetPath, readonly } = request;
  if (stagingTargetPath === "")
    throw new RpcError("FAILED_PRECONDITION", "stagingTargetPath is missing");
  const device = await mounter.findDevice(volumeId);
  if (device === undefined) throw new RpcError("NOT_FOUND", `${volumeId} is not on this node`);
  const options = ["bind", ...mountOptions(volumeCapability, readonly)];
  if (await isMounted(mounter, targetPath, options)) return;

  const mounts = await mounter.list();
  const isBlock = volumeCapability.block !== undefined;
  const source = isBlock ? device : stagingTargetPath;
  // Linux would also bind-mount an unstaged, empty directory, and the pod would then write to the
  // node's own disk.
  if (!isBlock && !mounts.some(({ path }) => path === stagingTargetPath))
    throw new RpcError("FAILED_PRECONDITION", `${volumeId} is not staged`);
  const other = mounts.find((mount) => mount.device === source);
  if (other !== undefined && !isShared(volumeCapability))
    throw new RpcError("FAILED_PRECONDITION", `${volumeId} is in use at ${other.path}`);
  await mounter.makeDir(targetPath);
  await mounter.mount(source, targetPath, options);
}

/**
 * An interrupted call may have removed the mount but not the directory, so each step checks whether
 * it is needed.
 */
export async function nodeUnpublishVolume(
  mounter: Mounter,
  request: NodeUnpublishVolumeRequest,
): Promise<void> {
  const { targetPath } = requireFields(request, "volumeId", "targetPath");
  await unmountAll(mounter, targetPath);
  await mounter.removeDir(targetPath);
}
