import {
  RpcError,
  type CloudDisks,
  type ControllerPublishVolumeRequest,
  type ControllerUnpublishVolumeRequest,
} from "@reconcile/api";
import * as messages from "./messages";
import { ignoreNotFound } from "./volumes";

export async function controllerPublishVolume(
  cloud: CloudDisks,
  request: ControllerPublishVolumeRequest,
): Promise<void> {
  const { volumeId, nodeId, volumeCapability, readonly } = messages.requireFields(
    request,
    "volumeId",
    "nodeId",
    "volumeCapability",
  );
  const nodes = await cloud.listNodes();
  const disk = await cloud.getDisk(volumeId);
  if (!disk) throw new RpcError("NOT_FOUND", `no volume ${volumeId}`);
  if (!nodes.includes(nodeId)) throw new RpcError("NOT_FOUND", `no node ${nodeId}`);

  const use = `${readonly ? "ro" : "rw"} ${messages.capabilityText(volumeCapability)}`;
  const uses = new Map(disk.attachments.map(({ node, tags }) => [node, tags.use]));
  if (uses.get(nodeId) === use) return;
  if (uses.has(nodeId))
    throw new RpcError("ALREADY_EXISTS", `${volumeId} is attached to ${nodeId} for another use`);
  if (uses.size > 0 && !messages.isMultiNode(volumeCapability))
    throw new RpcError("FAILED_PRECONDITION", `${volumeId} is attached to another node`);
  await cloud.attachDisk(volumeId, nodeId, { use });
}

export async function controllerUnpublishVolume(
  cloud: CloudDisks,
  request: ControllerUnpublishVolumeRequest,
): Promise<void> {
  const { volumeId, nodeId } = messages.requireFields(request, "volumeId");
  const nodes = nodeId
    ? [nodeId]
    : (await cloud.getDisk(volumeId))?.attachments.map(({ node }) => node);
  for (const node of nodes ?? []) await cloud.detachDisk(volumeId, node).catch(ignoreNotFound);
}
