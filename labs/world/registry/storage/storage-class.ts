import type { StorageClass } from "@reconcile/api";
import { age, at, name } from "../../printers/columns";
import { defineKind } from "../kind";

export const storageClasses = defineKind<StorageClass>({
  group: "storage.k8s.io",
  kind: "StorageClass",
  resource: "storageclasses",
  namespaced: false,
  shortNames: ["sc"],

  columns: [
    name,
    at("Provisioner", ".provisioner"),
    at("ReclaimPolicy", ".reclaimPolicy", "Delete"),
    age,
  ],
});
