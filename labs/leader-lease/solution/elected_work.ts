import type { LeaderElectionConfig } from "./config";
import { LeaderElector } from "./leader_elector";
import { Stop } from "./stop";

/**
 * Work that only the leader may do. When `stop` fires, the work finishes its current task and
 * resolves.
 */
export type Work = (stop: Stop) => Promise<void>;

/**
 * An elector that has the work done while it leads (kube-controller-manager's app/controllermanager.go, leaderElectAndRun). Upstream exits as soon as it
 * has lost; here the work may end first.
 */
export function electorFor(
  config: Omit<LeaderElectionConfig, "callbacks">,
  work: Work,
): LeaderElector {
  const stop = new Stop();
  let working: Promise<void> | undefined;
  return new LeaderElector({
    ...config,
    callbacks: {
      onStartedLeading() {
        working = work(stop);
      },
      async onStoppedLeading() {
        stop.stop();
        await working;
      },
    },
  });
}
