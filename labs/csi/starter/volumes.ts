import {
  RpcError,
  rpcCodeOf,
  type CloudDisks,
  type CreateVolumeRequest,
  type CreateVolumeResponse,
  type DeleteVolumeRequest,
} from "@reconcile/api";
import * as messages from "./messages";
import * as snapshots from "./snapshots";

/**
 * Stage 1: creates one disk for each name, even if the call is repeated. Stage 2: returns the right
 * error for a request that cannot be fulfilled.
 */
export async function createVolume(
  cloud: CloudDisks,
  request: CreateVolumeRequest,
): Promise<CreateVolumeResponse> {
  throw new Error("not written yet: createVolume");
}

/** Stage 1. Deletes a volume. Succeeds if there is no such volume. */
export async function deleteVolume(cloud: CloudDisks, request: DeleteVolumeRequest): Promise<void> {
  throw new Error("not written yet: deleteVolume");
}
