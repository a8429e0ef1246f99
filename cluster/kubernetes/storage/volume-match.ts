import { labelSelectorAsSelector, nodeSelectorMatches, parseQuantity } from "@reconcile/api";
import type { Node, PersistentVolume, PersistentVolumeClaim, Quantity } from "@reconcile/api";
import { isTerminating, nameOf, namespaceOf, uidOf } from "@/cluster/basics/objects/objects";
import { storageClassOf } from "@/labs/world/storage/storage-class";

const sizeOf = ({ spec }: PersistentVolume): Quantity =>
  parseQuantity(spec?.capacity?.storage ?? "0");

/** Whether the volume's `claimRef` names the claim. One that a user wrote has no uid. */
export function isReservedFor({ spec }: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  const { namespace, name, uid } = spec?.claimRef ?? {};
  return (
    name === nameOf(claim) && namespace === namespaceOf(claim) && (!uid || uid === uidOf(claim))
  );
}

/** Why the volume can't serve the claim; undefined if it can. The class of a volume that is reserved for the claim doesn't matter. */
export function mismatchOf(
  volume: PersistentVolume,
  claim: PersistentVolumeClaim,
): string | undefined {
  const { resources, volumeMode = "Filesystem", accessModes = [] } = claim.spec ?? {};
  if (isTerminating(volume)) return `the volume is marked for deletion "${nameOf(volume)}"`;
  if (sizeOf(volume).cmp(parseQuantity(resources?.requests?.storage ?? "0")) < 0)
    return "requested PV is too small";
  if (
    (storageClassOf(volume) ?? "") !== (storageClassOf(claim) ?? "") &&
    !isReservedFor(volume, claim)
  )
    return "storageClassName does not match";
  if ((volume.spec?.volumeMode ?? "Filesystem") !== volumeMode) return "incompatible volumeMode";
  if (!accessModes.every((mode) => volume.spec?.accessModes?.includes(mode)))
    return "incompatible accessMode";
  return undefined;
}

/**
 * The available volume with the fewest access modes, and among those the smallest (pkg/controller/volume/persistentvolume/index.go).
 *
 * @param node where it has to be reachable from, if that is known
 */
export function bestVolume(
  volumes: readonly PersistentVolume[],
  claim: PersistentVolumeClaim,
  node: Node | undefined,
): PersistentVolume | undefined {
  const selector = labelSelectorAsSelector(claim.spec?.selector ?? {});
  const modesOf = ({ spec }: PersistentVolume) => spec?.accessModes?.length ?? 0;
  return volumes
    .filter(({ metadata, spec, status }) => {
      const required = spec?.nodeAffinity?.required;
      const isReachable = !node || !required || nodeSelectorMatches(required, node);
      return (
        !spec?.claimRef &&
        status?.phase === "Available" &&
        selector.matches(metadata?.labels) &&
        isReachable
      );
    })
    .filter((volume) => mismatchOf(volume, claim) === undefined)
    .sort((a, b) => modesOf(a) - modesOf(b) || sizeOf(a).cmp(sizeOf(b)))[0];
}
