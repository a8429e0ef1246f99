import { getControllerOf } from "@reconcile/api";
import type { PersistentVolume, PersistentVolumeClaim, Pod, Volume } from "@reconcile/api";
import { VolumeCalls, type CSIDriverClient } from "@/labs/csi/solution/volume_calls";
import { claimKeys } from "@/labs/scheduler/framework/pod_info";
import { digestOf } from "@/labs/world/runtime/image-registry";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import type { InformerFactory } from "@/cluster/basics/client/informer-factory";

/** The objects by which volumes are asked for, made and attached. */
export function volumeInformers(informers: InformerFactory, client: ClusterClient) {
  return {
    claims: informers.for("persistentvolumeclaims", () => client.claims("")),
    volumes: informers.for("persistentvolumes", () => client.volumes()),
    attachments: informers.for("volumeattachments", () => client.volumeAttachments()),
  };
}

/** The claim that a volume was made for, as `namespace/name`; "" if it is nobody's. */
export function claimOf({ spec }: PersistentVolume): string {
  const { namespace, name } = spec?.claimRef ?? {};
  return name === undefined ? "" : `${namespace}/${name}`;
}

/** The name of the claim behind a pod's volume, if it has one. */
export function claimNameOf({ metadata }: Pod, volume: Volume): string | undefined {
  if (volume.ephemeral) return `${metadata?.name}-${volume.name}`;
  return volume.persistentVolumeClaim?.claimName;
}

/** The claims that a pod uses, each as `namespace/name`. */
export const claimsOf: (pod: Pod) => string[] = claimKeys;

/** Throws if an ephemeral volume's claim has the right name by accident, and holds somebody else's data. */
export function checkOwner(pod: Pod, volume: Volume, claim: PersistentVolumeClaim): void {
  const { namespace, name, uid } = pod.metadata ?? {};
  if (volume.ephemeral && getControllerOf(claim)?.uid !== uid) {
    throw new Error(
      `PVC ${namespace}/${claim.metadata?.name} was not created for pod ${namespace}/${name} (pod is not owner)`,
    );
  }
}

/** The annotation with which a claim that found no volume asks a driver for one. */
export const provisionerAnnotation = "volume.kubernetes.io/storage-provisioner";

/** Whether both say that they belong together. */
export function isBound(volume: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  return (
    volume.spec?.claimRef?.uid === claim.metadata?.uid &&
    claim.spec?.volumeName === volume.metadata?.name
  );
}

/** A volume as a node's status names it: `kubernetes.io/csi/disks.csi.reconcile^vol-1`. */
export function attachedName({ spec }: PersistentVolume): string {
  return `kubernetes.io/csi/${spec?.csi?.driver}^${spec?.csi?.volumeHandle}`;
}

/** Always the same for a volume on a node, so that the wish to attach it can be repeated (pkg/volume/csi/csi_attacher.go, getAttachmentName). */
export function attachmentName({ spec }: PersistentVolume, node: string): string {
  const digest = digestOf([spec?.csi?.volumeHandle, spec?.csi?.driver, node]);
  return `csi-${digest.slice("sha256:".length)}`;
}

/** The pod has ended, and will not run again. */
export function isTerminated({ status }: Pod): boolean {
  return status?.phase === "Succeeded" || status?.phase === "Failed";
}

/** The calls for a claim's volume, for somebody who reaches only one of the driver's services. */
export function volumeCalls(driver: Partial<CSIDriverClient>, claimUid = ""): VolumeCalls {
  return new VolumeCalls(driver as CSIDriverClient, claimUid);
}

/** The folder on the node at which the driver mounts a volume for a pod. */
export function targetPathOf({ spec }: PersistentVolume, { metadata }: Pod): string {
  return volumeCalls({}, spec?.claimRef?.uid).targetPath(metadata?.uid ?? "");
}
