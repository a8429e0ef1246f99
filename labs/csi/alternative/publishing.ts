import {
  RpcError,
  type Mounter,
  type NodePublishVolumeRequest,
  type NodeUnpublishVolumeRequest,
} from "@reconcile/api";
import * as messages from "./messages";
import { mountOnce, unmountAll } from "./staging";

export async function nodePublishVolume(
  mounter: Mounter,
  request: NodePublishVolumeRequest,
): Promise<void> {
  const { volumeId, stagingTargetPath, targetPath, volumeCapability, readonly } =
    messages.requireFields(request, "volumeId", "targetPath", "volumeCapability");
  const refusal = (why: string): RpcError =>
    new RpcError("FAILED_PRECONDITION", `${volumeId} ${why}`);
  if (!stagingTargetPath) throw refusal("has no stagingTargetPath");
  const options = ["bind", ...messages.mountOptions(volumeCapability, readonly)];
  await mountOnce(mounter, stagingTargetPath, targetPath, options, async () => {
    const table = await mounter.list();
    if (!table.some(({ path }) => path === stagingTargetPath)) throw refusal("is not staged");
    const inUse = table.some(({ device }) => device === stagingTargetPath);
    if (inUse && !messages.isShared(volumeCapability)) throw refusal("is used by another pod");
    await mounter.makeDir(targetPath);
  });
}

export async function nodeUnpublishVolume(
  mounter: Mounter,
  request: NodeUnpublishVolumeRequest,
): Promise<void> {
  const { targetPath } = messages.requireFields(request, "volumeId", "targetPath");
  await unmountAll(mounter, targetPath);
  await mounter.removeDir(targetPath);
}
