import {
  RpcError,
  type CloudDisks,
  type ControllerPublishVolumeRequest,
  type ControllerUnpublishVolumeRequest,
} from "@reconcile/api";
import * as messages from "./messages";

/** Stage 3. Attaches a volume to a node. */
export async function controllerPublishVolume(
  cloud: CloudDisks,
  request: ControllerPublishVolumeRequest,
): Promise<void> {
  throw new Error("not written yet: controllerPublishVolume");
}

/** Stage 3. Detaches a volume from a node, or from all nodes if `nodeId` is "". */
export async function controllerUnpublishVolume(
  cloud: CloudDisks,
  request: ControllerUnpublishVolumeRequest,
): Promise<void> {
  throw new Error("not written yet: controllerUnpublishVolume");
}
