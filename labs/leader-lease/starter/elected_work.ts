import type { LeaderElectionConfig } from "./config";
import { LeaderElector } from "./leader_elector";
import { Stop } from "./stop";

/**
 * Work that only the leader may do. When `stop` fires, the work finishes its current task and
 * resolves.
 */
export type Work = (stop: Stop) => Promise<void>;

/** Stage 6. Returns an elector that runs `work` while it is the leader. */
export function electorFor(
  config: Omit<LeaderElectionConfig, "callbacks">,
  work: Work,
): LeaderElector {
  throw new Error("not written yet: electorFor");
}
