import {
  RpcError,
  deepEqual,
  type Mounter,
  type NodeStageVolumeRequest,
  type NodeUnstageVolumeRequest,
} from "@reconcile/api";
import * as messages from "./messages";

export async function nodeStageVolume(
  mounter: Mounter,
  request: NodeStageVolumeRequest,
): Promise<void> {
  const { volumeId, stagingTargetPath, volumeCapability } = messages.requireFields(
    request,
    "volumeId",
    "stagingTargetPath",
    "volumeCapability",
  );
  const device = await mounter.findDevice(volumeId);
  if (!device) throw new RpcError("NOT_FOUND", `${volumeId} is not attached to this node`);
  const options = messages.mountOptions(volumeCapability);
  await mountOnce(mounter, device, stagingTargetPath, options, async () => {
    if (await mounter.getDiskFormat(device)) return;
    await mounter.format(device, volumeCapability.mount?.fsType || "ext4");
  });
}

export async function nodeUnstageVolume(
  mounter: Mounter,
  request: NodeUnstageVolumeRequest,
): Promise<void> {
  messages.requireFields(request, "volumeId", "stagingTargetPath");
  await unmountAll(mounter, request.stagingTargetPath);
}

/** Calls `prepare` and mounts, unless an earlier call has mounted the path already. */
export async function mountOnce(
  mounter: Mounter,
  source: string,
  path: string,
  options: readonly string[],
  prepare: () => Promise<void>,
): Promise<void> {
  const top = (await mounter.list()).filter((mount) => mount.path === path).at(-1);
  if (top === undefined) {
    await prepare();
    await mounter.mount(source, path, options);
  } else if (!deepEqual(top.opts, options)) {
    throw new RpcError("ALREADY_EXISTS", `${path} is mounted with other options`);
  }
}

export async function unmountAll(mounter: Mounter, path: string): Promise<void> {
  for (const mount of await mounter.list()) if (mount.path === path) await mounter.unmount(path);
}
