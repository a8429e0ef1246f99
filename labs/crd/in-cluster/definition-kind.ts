import { at, name } from "@/labs/world/printers/columns";
import type { ServedKind } from "@/labs/world/registry/kind";
import { customResourceDefinitions } from "../definition/resource";

/** CustomResourceDefinition among the built-in kinds of the cluster. */
export const customResourceDefinitionKind: ServedKind = {
  ...customResourceDefinitions,
  shortNames: ["crd", "crds"],
  categories: ["api-extensions"],
  columns: [name, at("Created At", ".metadata.creationTimestamp")],
  watchCache: true,
};
