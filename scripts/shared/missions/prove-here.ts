import type { Kit } from "@/cluster/live/linker/kit";
import { messageOf } from "@/lib/contract/message-of";
import { drain } from "@/lib/sim/testing/drain";
import type { Depth } from "../checks/depth";
import { finding, type Finding } from "../checks/finding";
import { builtKit } from "../cluster/built";
import type { Playable } from "./load";
import { proveMission } from "./prove";

export interface Job {
  readonly playable: Playable;
  readonly depth: Depth;
}

/** The linker evaluates the references of a kit once, so all missions share one. */
let kit: Kit | undefined;

export const unplayable = (reason: string): Finding[] => [finding("it can be played", reason)];

/** Checks a mission in this process. An exception becomes a finding. */
export function proveHere({ playable, depth }: Job): Promise<Finding[]> {
  kit ??= builtKit();
  return proveMission({ kit, drain }, playable, depth).catch((error: unknown) =>
    unplayable(messageOf(error)),
  );
}
