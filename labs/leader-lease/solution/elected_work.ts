import type { LeaderElectionConfig } from "./config";
import { LeaderElector } from "./leader_elector";
import { Stop } from "./stop";

/**
 * Work that only the leader may do. When `stop` fires, the work finishes its current task and
 * resolves.
 */
export type Work = (stop: Stop) => Promise<void>;

/**
 * Returns an elector that runs `work` while it is the leader (kube-controller-manager's
 * app/controllermanager.go, leaderElectAndRun). Kubernetes exits as soon as it loses the lease,
 * whereas this elector waits for the work to stop.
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
