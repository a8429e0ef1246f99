import {
  VolumeCalls,
  type CSIDriverClient,
  type VolumeRecords,
  type VolumeUser,
} from "./volume_calls";

/**
 * Stage 6: makes a claim's volume available to the pods in `wanted`, and to no others. `wanted` is
 * undefined if the claim was deleted. Stage 7: this must also work after an earlier run crashed
 * between two calls.
 */
export async function reconcileVolume(
  driver: CSIDriverClient,
  records: VolumeRecords,
  claim: string,
  wanted: readonly VolumeUser[] | undefined,
): Promise<void> {
  const calls = new VolumeCalls(driver, claim);
  throw new Error("not written yet: reconcileVolume");
}

/** Given. Whether two entries are the same pod on the same node. */
const isSame = (a: VolumeUser, b: VolumeUser) => a.pod === b.pod && a.node === b.node;

/** Given. Returns the nodes of some pods, each once. */
const nodesOf = (users: readonly VolumeUser[]) => new Set(users.map(({ node }) => node));
