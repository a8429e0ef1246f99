import {
  RpcError,
  type Mounter,
  type NodePublishVolumeRequest,
  type NodeUnpublishVolumeRequest,
} from "@reconcile/api";
import { isShared, mountOptions, requireFields } from "./messages";
import { isMounted, unmountAll } from "./mounts";

/** Stage 5. Makes a staged volume available to one pod, at `targetPath`. */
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
  throw new Error("not written yet: nodePublishVolume");
}

/** Stage 5. Unmounts `targetPath` and removes the directory. */
export async function nodeUnpublishVolume(
  mounter: Mounter,
  request: NodeUnpublishVolumeRequest,
): Promise<void> {
  const { targetPath } = requireFields(request, "volumeId", "targetPath");
  throw new Error("not written yet: nodeUnpublishVolume");
}
