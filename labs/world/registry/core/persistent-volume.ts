import type { PersistentVolume } from "@reconcile/api";
import { accessModes, age, at, computed, name } from "../../printers/columns";
import { select } from "../../printers/jsonpath";
import { defineKind } from "../kind";

export const persistentVolumes = defineKind<PersistentVolume>({
  kind: "PersistentVolume",
  resource: "persistentvolumes",
  namespaced: false,
  shortNames: ["pv"],

  columns: [
    name,
    at("Capacity", ".spec.capacity.storage"),
    accessModes,
    at("Reclaim Policy", ".spec.persistentVolumeReclaimPolicy"),
    at("Status", ".status.phase", ""),
    computed("Claim", (volume) => select(volume, ".spec.claimRef['namespace','name']").join("/")),
    at("StorageClass", ".spec.storageClassName", ""),
    age,
  ],
});
