import {
  RpcError,
  type CloudDisks,
  type ControllerPublishVolumeRequest,
  type ControllerUnpublishVolumeRequest,
} from "@reconcile/api";
import { capabilityText, isMultiNode, requireFields } from "./messages";

/** Stage 3. Attaches a volume to a node. */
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
  // The cloud stores string tags with an attachment. These describe the requested settings.
  const tags = { capability: capabilityText(volumeCapability), readonly: String(readonly) };
  throw new Error("not written yet: controllerPublishVolume");
}

/** Stage 3. Detaches a volume from a node, or from all nodes if `nodeId` is "". */
export async function controllerUnpublishVolume(
  cloud: CloudDisks,
  request: ControllerUnpublishVolumeRequest,
): Promise<void> {
  const { volumeId, nodeId } = requireFields(request, "volumeId");
  throw new Error("not written yet: controllerUnpublishVolume");
}
