import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import { moduleId } from "@/cluster/live/linker/module-id";

export type { ClusterBundle };

/**
 * A file of a lab's reference, as the cluster runs it. The tests of a mix use this code, so no
 * other copy of the reference has to be published.
 * @param file its name without the extension
 */
export function compiledReference(
  { table }: ClusterBundle,
  lab: string,
  file: string,
): { readonly code: string; readonly specifiers: readonly string[] } {
  const module = table[moduleId(lab, file)];
  if (typeof module?.code !== "string") throw new Error(`The cluster has no ${lab}/${file}.ts.`);
  return { code: module.code, specifiers: Object.keys(module.imports) };
}
