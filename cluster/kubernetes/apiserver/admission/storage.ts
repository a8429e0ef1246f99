import type { AdmissionPlugin, PersistentVolumeClaim, StorageClass } from "@reconcile/api";
import { isDefaultClass, storageClassOf } from "@/labs/world/storage/storage-class";
import { parseTime } from "@/cluster/basics/time";
import { isFor, type InformerOf } from "./plugin";

export const claimProtection = "kubernetes.io/pvc-protection";
export const volumeProtection = "kubernetes.io/pv-protection";
export const defaultClassAnnotation = "storageclass.kubernetes.io/is-default-class";

/** Adds the finalizers that keep a claim while a pod uses it, and a volume while it is bound (plugin/pkg/admission/storage). */
export const storageObjectInUseProtection: AdmissionPlugin = {
  name: "StorageObjectInUseProtection",
  handles: (operation) => operation === "CREATE",
  async admit(attributes) {
    const isClaim = isFor(attributes, "persistentvolumeclaims");
    const metadata = attributes.object?.metadata;
    if (!metadata || !(isClaim || isFor(attributes, "persistentvolumes"))) return;
    const finalizer = isClaim ? claimProtection : volumeProtection;
    metadata.finalizers = [...new Set([...(metadata.finalizers ?? []), finalizer])];
  },
};

/** The name of the newest class that is marked as the default. */
export function defaultClassOf(classes: readonly StorageClass[]): string | undefined {
  const createdAt = ({ metadata }: StorageClass) => parseTime(metadata?.creationTimestamp);
  return classes.filter(isDefaultClass).sort((a, b) => createdAt(b) - createdAt(a))[0]?.metadata
    ?.name;
}

export function defaultStorageClass(informerOf: InformerOf): AdmissionPlugin {
  const classes = informerOf<StorageClass>("storageclasses").getIndexer();
  return {
    name: "DefaultStorageClass",
    handles: (operation) => operation === "CREATE",
    async admit(attributes) {
      if (!isFor(attributes, "persistentvolumeclaims")) return;
      const claim = attributes.object as PersistentVolumeClaim;
      const name = defaultClassOf(classes.list());
      if (claim.spec && name && storageClassOf(claim) === undefined)
        claim.spec.storageClassName = name;
    },
  };
}
