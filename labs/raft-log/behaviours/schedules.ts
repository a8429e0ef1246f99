import type { MayAddFault, SchedulePlan } from "@/lib/grader/harness/api";
import type { Fault, Schedule, Simulation } from "@/lib/sim";
import type { ReplicationConfig } from "@reconcile/api";
import { Cluster, type Ambush, type Parts, type Wrong } from "./cluster";
import { explainStall, type Overdue } from "./stall";
import type { Context } from "./student";

/** What a cluster goes through. */
export interface Ordeal extends Omit<Partial<ReplicationConfig>, "servers"> {
  /** How many fault schedules. */
  readonly count: number;
  readonly servers?: number;
  /** Faults in each, at most. */
  readonly faults?: number;
  readonly ambush?: Ambush;
  readonly clients?: number;
  /** At the end all servers have applied the same, and the clients' history is looked at. */
  readonly closing: boolean;
}

/** When a run ends at the latest, and how long before it faults heal and clients stop. Twenty times an election timeout is enough for anybody to catch up. */
const until = 1800;
const calm = 1000;
/** An entry that is this old when a run ends should have been applied everywhere. */
const grace = 300;
/** Elections are quick, so that a run has many. */
const pace = { electionTimeout: 50, heartbeatInterval: 15 };
const kinds: readonly Fault["kind"][] = ["crash", "pause", "partition", "network"];

export function planOf({ count, servers = 3, faults = 4 }: Ordeal): SchedulePlan {
  return {
    count,
    until,
    processes: ["n1", "n2", "n3", "n4", "n5"].slice(0, servers),
    fewestProcesses: 3,
    maxRuns: 25,
    faults: { horizon: until - calm, count: faults, kinds, duration: { min: 30, max: 150 } },
    network: { delay: { kind: "uniform", min: 1, max: 10 }, reorder: 0.2, duplicate: 0.05 },
  };
}

/** Plays one schedule with servers and clients; after every event Raft's promises are looked at. Returns the first thing that is wrong. */
export function play(
  { processes, faults, until }: Schedule,
  sim: Simulation,
  parts: Parts,
  ordeal: Ordeal,
  mayAddFault: MayAddFault = () => true,
): Wrong | undefined {
  const {
    count: _count,
    servers: _servers,
    faults: _faults,
    ambush,
    clients = 3,
    closing,
    ...config
  } = ordeal;
  const stopAt = Math.max(0, until - calm);
  const cluster = new Cluster(sim, parts, processes, { ...pace, ...config }, { machines: closing });
  cluster.clients(clients, { stopAt, pause: 20, patience: 80 });
  sim.inject(faults);
  if (ambush !== undefined) cluster.ambush(ambush, stopAt, mayAddFault);

  let overdue: Overdue | undefined;
  cluster.run(() => {
    if (sim.now >= until - grace) overdue ??= measure(cluster);
    return sim.now > stopAt && (closing ? cluster.settled : sim.now > stopAt + 200);
  }, until);

  const wrong: Wrong | undefined =
    cluster.problem !== undefined
      ? { what: cluster.problem }
      : closing
        ? (behind(cluster, overdue) ?? cluster.contradiction())
        : undefined;
  if (wrong !== undefined) sim.note(wrong.what.en);
  return wrong;
}

/** A test: a cluster with clients under many fault schedules. */
export function ordeals(t: Context, ordeal: Ordeal): Promise<void> {
  return t.schedules(planOf(ordeal), (schedule, sim, mayAddFault) => {
    const wrong = play(schedule, sim, t.afresh, ordeal, mayAddFault);
    if (wrong !== undefined) t.fail(wrong.what, wrong);
  });
}

/** Faults have healed long before the end, and no client begins anything any more: everybody can have caught up. */
function behind(cluster: Cluster, overdue = measure(cluster)): Wrong | undefined {
  if (cluster.settled) return undefined;
  return explainStall(cluster, overdue);
}

function measure(cluster: Cluster): Overdue {
  return { committed: cluster.watch.lastCommitted, appended: cluster.leader()?.log.lastIndex ?? 0 };
}
