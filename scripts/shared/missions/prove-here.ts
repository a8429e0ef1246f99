import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import { messageOf } from "@/lib/contract/message-of";
import { drain } from "@/lib/sim/testing/drain";
import type { Depth } from "../checks/depth";
import { finding, type Finding } from "../checks/finding";
import { readClusterBundle } from "../cluster/built";
import type { Playable } from "./load";
import { proveMission } from "./prove";

export interface Job {
  readonly playable: Playable;
  readonly depth: Depth;
}

/** The linker evaluates the references of a cluster bundle once, so all missions share one. */
let kit: ClusterBundle | undefined;

export const reportUnplayable = (reason: string): Finding[] => [
  finding("it can be played", reason),
];

/** Checks a mission in this process. An exception becomes a finding. */
export function proveHere({ playable, depth }: Job): Promise<Finding[]> {
  kit ??= readClusterBundle();
  return proveMission({ kit, drain }, playable, depth).catch((error: unknown) =>
    reportUnplayable(messageOf(error)),
  );
}
