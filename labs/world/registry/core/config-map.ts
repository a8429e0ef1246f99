import type { ConfigMap } from "@reconcile/api";
import { age, data, name } from "../../printers/columns";
import { defineKind } from "../kind";

export const configMaps = defineKind<ConfigMap>({
  kind: "ConfigMap",
  resource: "configmaps",
  shortNames: ["cm"],

  columns: [name, data, age],
});
