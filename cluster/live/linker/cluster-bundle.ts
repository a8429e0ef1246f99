import type { Schemas } from "@/cluster/kubernetes/apiserver/openapi/schema";
import type { ModuleTable, Replacements } from "./link";

/** What the build prepares for a cluster whose parts can be switched. */
export interface ClusterBundle {
  /** A digest of all code that decides how a run goes. */
  readonly version: string;
  readonly table: ModuleTable;
  readonly schemas: Schemas;
  /** The files that each lab's famous mistake changes. */
  readonly mistakes: Replacements;
  /** The files that each mission's bug changes, by `lab/mutant`. */
  readonly bugs: Replacements;
}
