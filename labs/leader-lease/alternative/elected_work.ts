import type { LeaderCallbacks, LeaderElectionConfig } from "./config";
import { LeaderElector } from "./leader_elector";
import { Stop } from "./stop";

export type Work = (stop: Stop) => Promise<void>;

export function electorFor(
  config: Omit<LeaderElectionConfig, "callbacks">,
  work: Work,
): LeaderElector {
  let finish: (() => Promise<void>) | undefined;
  const callbacks: LeaderCallbacks = {
    onStartedLeading() {
      const stop = new Stop();
      const ended = work(stop);
      finish = () => {
        stop.stop();
        return ended;
      };
    },
    onStoppedLeading: () => finish?.(),
  };
  return new LeaderElector({ ...config, callbacks });
}
