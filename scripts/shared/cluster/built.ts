import { readFileSync } from "node:fs";
import path from "node:path";
import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import type { LabWithMilestone } from "@/lib/contract/partial-solution";
import type { SourceFiles } from "@/lib/contract/report";
import type { CompiledFor } from "@/lib/grader/compile";
import { root } from "../built-labs";

const read = (name: string): unknown =>
  JSON.parse(readFileSync(path.join(root, "build", "cluster", name), "utf8"));

export const readClusterBundle = () => read("kit.json") as ClusterBundle;

/** What the compiler needs to know about each lab that has a part in the cluster. */
export const builtLabs = () =>
  read("labs.json") as Readonly<Record<string, CompiledFor & LabWithMilestone>>;

/** The starter of such a lab's editable files. */
export const readStarter = (lab: string) => read(`starters/${lab}.json`) as SourceFiles;
