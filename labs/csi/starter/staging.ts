import {
  RpcError,
  type Mounter,
  type NodeStageVolumeRequest,
  type NodeUnstageVolumeRequest,
} from "@reconcile/api";
import * as messages from "./messages";

/** Stage 4. Mounts an attached volume once for the whole node. */
export async function nodeStageVolume(
  mounter: Mounter,
  request: NodeStageVolumeRequest,
): Promise<void> {
  throw new Error("not written yet: nodeStageVolume");
}

/** Stage 4. Unmounts the staging path. Succeeds if nothing is mounted there. */
export async function nodeUnstageVolume(
  mounter: Mounter,
  request: NodeUnstageVolumeRequest,
): Promise<void> {
  throw new Error("not written yet: nodeUnstageVolume");
}
