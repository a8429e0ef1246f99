import type { Disk, Json } from "@reconcile/api";
import type { CSIDriverClient, VolumeRecords, VolumeUser } from "@/labs/csi/solution/volume_calls";
import type { reconcileVolume } from "@/labs/csi/solution/volume_manager";

/** Makes a claim's volume available to these pods, and to no others. @param claim its uid */
export type VolumeReconciler = (claim: string, users: readonly VolumeUser[]) => Promise<void>;

const keyOf = (claim: string): string => `volume-users/${claim}`;

/** Runs the csi lab's `reconcileVolume` in a kubelet, with its records on the kubelet's disk. */
export function createVolumeReconciler(
  reconcile: typeof reconcileVolume,
  driver: CSIDriverClient,
  disk: Disk,
): VolumeReconciler {
  const records: VolumeRecords = {
    read: (claim) => disk.read(keyOf(claim)) as unknown as VolumeUser[] | undefined,
    write(claim, users) {
      disk.write(keyOf(claim), users as unknown as Json);
      disk.sync();
    },
    delete(claim) {
      disk.delete(keyOf(claim));
      disk.sync();
    },
  };
  return (claim, users) => reconcile(driver, records, claim, users);
}
