import { labOfBug } from "@/lib/contract/mission";
import type { Variant } from "@/lib/contract/mission-variant";
import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import type { Replacements } from "@/cluster/live/linker/link";

/** The faulty code that a mission's cluster starts with, by lab. */
export function bugsIn(bundle: ClusterBundle, mission: Variant | undefined): Replacements {
  return Object.fromEntries(
    (mission?.bugs ?? []).map((bug) => {
      const modules = bundle.bugs[bug];
      if (!modules)
        throw new Error("The cluster was built before this mission got its bug. Restart the site.");
      return [labOfBug(bug), modules];
    }),
  );
}
