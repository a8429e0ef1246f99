import type { V1StorageClass } from "@kubernetes/client-node";
import { age, at, computed } from "@/cluster/basics/printers/columns";
import { isDefaultClass } from "@/labs/world/storage/storage-class";
import { defineKind } from "../kind";
import { isSame, validator, type Model } from "../validation/field";
import { isQualifiedName } from "../validation/formats";

type StorageClass = Model<V1StorageClass>;

const nameOf = (storageClass: StorageClass): string =>
  `${storageClass.metadata?.name}${isDefaultClass(storageClass) ? " (default)" : ""}`;

export const storageClasses = defineKind<StorageClass>({
  group: "storage.k8s.io",
  kind: "StorageClass",
  resource: "storageclasses",
  namespaced: false,
  shortNames: ["sc"],
  applyDefaults(storageClass) {
    storageClass.reclaimPolicy ??= "Delete";
    storageClass.volumeBindingMode ??= "Immediate";
  },
  validate: validator<StorageClass>((storageClass) => {
    const provisioner = storageClass.at("provisioner");
    if (provisioner.require())
      provisioner.with(provisioner.value!.toLowerCase()).check(isQualifiedName);
    if (storageClass.value!.reclaimPolicy)
      storageClass.at("reclaimPolicy").oneOf(["Delete", "Retain"]);
    storageClass.at("volumeBindingMode").oneOf(["Immediate", "WaitForFirstConsumer"]);
  }),
  validateUpdate: validator<StorageClass>((storageClass, old) => {
    for (const key of ["parameters", "provisioner", "reclaimPolicy"] as const) {
      if (!isSame(storageClass.value![key], old[key]))
        storageClass.at(key).forbidden(`updates to ${key} are forbidden.`);
    }
    storageClass.at("volumeBindingMode").immutable(old.volumeBindingMode);
  }),
  columns: [
    computed("Name", nameOf),
    at("Provisioner", ".provisioner"),
    at("ReclaimPolicy", ".reclaimPolicy"),
    at("VolumeBindingMode", ".volumeBindingMode"),
    at("AllowVolumeExpansion", ".allowVolumeExpansion", "false"),
    age,
  ],
});
