import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import type { LabWithMilestone } from "@/lib/contract/partial-solution";
import type { SourceFiles } from "@/lib/contract/report";
import type { CompiledFor } from "@/lib/grader/compile";
import { clusterSource } from "./cluster-source";

const { read } = clusterSource;

export const readClusterBundle = () => read("kit.json") as ClusterBundle;

/** What the compiler needs to know about each lab that has a part in the cluster. */
export const builtLabs = () =>
  read("labs.json") as Readonly<Record<string, CompiledFor & LabWithMilestone>>;

/** The starter of such a lab's editable files. */
export const readStarter = (lab: string) => read(`starters/${lab}.json`) as SourceFiles;
