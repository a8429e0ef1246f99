import {
  RpcError,
  type CloudDisks,
  type ControllerPublishVolumeRequest,
  type ControllerUnpublishVolumeRequest,
} from "@reconcile/api";
import { capabilityText, isMultiNode, pendingIfTaken, requireFields } from "./messages";

/**
 * Attaches a disk to a node (spec.md, ControllerPublishVolume). The attachment's tags record the
 * requested settings.
 */
export async function controllerPublishVolume(
  cloud: CloudDisks,
  request: ControllerPublishVolumeRequest,
): Promise<void> {
  const { volumeId, nodeId, volumeCapability, readonly } = requireFields(
    request,
    "volumeId",
    "nodeId",
    "volumeCapability",
  );
  const disk = await cloud.getDisk(volumeId);
  if (disk === undefined) throw new RpcError("NOT_FOUND", `no volume ${volumeId}`);
  if (!(await cloud.listNodes()).includes(nodeId))
    throw new RpcError("NOT_FOUND", `no node ${nodeId}`);
  const tags = { capability: capabilityText(volumeCapability), readonly: String(readonly) };
  const here = disk.attachments.find(({ node }) => node === nodeId);
  if (here !== undefined) {
    if (here.tags.capability === tags.capability && here.tags.readonly === tags.readonly) return;
    throw new RpcError("ALREADY_EXISTS", `${volumeId} is on ${nodeId} for another use`);
  }
  const [elsewhere] = disk.attachments;
  if (elsewhere !== undefined && !isMultiNode(volumeCapability))
    throw new RpcError("FAILED_PRECONDITION", `${volumeId} is still on ${elsewhere.node}`);
  await pendingIfTaken(cloud.attachDisk(volumeId, nodeId, tags));
}

export async function controllerUnpublishVolume(
  cloud: CloudDisks,
  request: ControllerUnpublishVolumeRequest,
): Promise<void> {
  const { volumeId, nodeId } = requireFields(request, "volumeId");
  const disk = await cloud.getDisk(volumeId);
  for (const { node } of disk?.attachments ?? [])
    if (nodeId === "" || nodeId === node) await cloud.detachDisk(volumeId, node);
}
