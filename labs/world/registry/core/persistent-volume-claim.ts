import type { PersistentVolumeClaim } from "@reconcile/api";
import { accessModes, age, at, name } from "../../printers/columns";
import { defineKind } from "../kind";

export const persistentVolumeClaims = defineKind<PersistentVolumeClaim>({
  kind: "PersistentVolumeClaim",
  resource: "persistentvolumeclaims",
  shortNames: ["pvc"],

  columns: [
    name,
    at("Status", ".status.phase", "Pending"),
    at("Volume", ".spec.volumeName", ""),
    at("Capacity", ".status.capacity.storage", ""),
    accessModes,
    at("StorageClass", ".spec.storageClassName", ""),
    age,
  ],
});
