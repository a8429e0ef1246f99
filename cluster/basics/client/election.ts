import { defaultTimes, type LeaderElectionConfig } from "@/labs/leader-lease/solution/config";
import type { LeaderElector } from "@/labs/leader-lease/solution/leader_elector";
import { LeaseLock } from "@/labs/leader-lease/solution/lease_lock";
import { newUid } from "@/labs/world/apiserver/identity";
import type { Capabilities, Lease } from "@reconcile/api";
import type { ClusterClient } from "./cluster-client";

export interface ElectionParts {
  /** Decides which of several controller managers or schedulers works. */
  readonly leaderElector: (config: LeaderElectionConfig) => Pick<LeaderElector, "run">;
}

/** The settings with which one replica of a component takes part in leader election. */
export interface ElectionSettings {
  /** The Lease object that they compete for. */
  readonly lease: string;
  /** Ends the process, which is then restarted. */
  readonly exit: () => void;
}

/** The last line in the log of a process that exits because it no longer leads. */
export const leaseLost = "leaderelection lost";

interface Component {
  readonly capabilities: Capabilities;
  readonly client: ClusterClient;
  readonly parts: ElectionParts;
  /** Undefined if the component has only one replica. */
  readonly election: ElectionSettings | undefined;
}

/**
 * Does a component's work, once and for as long as it leads (app/controllermanager.go and app/server.go, leaderElectAndRun). A component that loses its lease exits, because nothing that it
 * does in the background may continue beside the new leader.
 */
export async function workAsLeader(
  { capabilities, client, parts, election }: Component,
  work: () => Promise<void>,
): Promise<void> {
  if (!election) return work();
  const { clock, random, log, name } = capabilities;
  const elector = parts.leaderElector({
    ...defaultTimes,
    clock,
    random,
    log,
    lock: new LeaseLock({
      client: client.resource<Lease>("coordination.k8s.io", "v1", "leases", "kube-system"),
      name: election.lease,
      // A restarted process is a new candidate.
      identity: `${name}_${newUid(random)}`,
    }),
    callbacks: {
      onStartedLeading() {
        log.info(`successfully acquired lease kube-system/${election.lease}`);
        return work();
      },
      onStoppedLeading() {
        log.warn(leaseLost);
        election.exit();
      },
    },
  });
  log.info(`attempting to acquire leader lease kube-system/${election.lease}...`);
  await elector.run();
}
