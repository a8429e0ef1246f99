import {
  RpcError,
  type Mounter,
  type NodePublishVolumeRequest,
  type NodeUnpublishVolumeRequest,
} from "@reconcile/api";
import * as messages from "./messages";

/** Stage 5. Makes a staged volume available to one pod, at `targetPath`. */
export async function nodePublishVolume(
  mounter: Mounter,
  request: NodePublishVolumeRequest,
): Promise<void> {
  throw new Error("not written yet: nodePublishVolume");
}

/** Stage 5. Unmounts `targetPath` and removes the directory. */
export async function nodeUnpublishVolume(
  mounter: Mounter,
  request: NodeUnpublishVolumeRequest,
): Promise<void> {
  throw new Error("not written yet: nodeUnpublishVolume");
}
