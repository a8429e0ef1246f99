import {
  type Action,
  bestFit,
  CHECKPOINT,
  gpusOf,
  NODES,
  QUOTA,
  type RunningJob,
  type Snapshot,
  type Team,
  type WaitingJob,
} from "./day";

/**
 * One of many good designs: teams may borrow idle GPUs, and lose them when the owner needs them.
 * Kueue's cohorts work in a similar way. Inference goes first, and may preempt any small training job.
 */
export function decide(cluster: Snapshot): Action[] {
  const plan = new Plan(cluster);
  const training = cluster.waiting
    .filter(({ kind }) => kind === "training")
    .sort((a, b) => a.estimate - a.saved - (b.estimate - b.saved));
  for (const job of cluster.waiting)
    if (job.kind === "inference") plan.start(job, (victim) => victim.pods === 1);
  const borrowers = training.filter((job) => {
    const held = plan.held[job.team];
    const isOwed = held === 0 || held + gpusOf(job) <= QUOTA;
    return (
      !isOwed || !plan.start(job, (victim) => plan.held[victim.team] - gpusOf(victim) >= QUOTA)
    );
  });
  for (const job of borrowers) plan.start(job);
  return plan.actions;
}

/** The actions of one call, and the state of the cluster after them. */
class Plan {
  readonly actions: Action[] = [];
  held: Record<Team, number> = { research: 0, vision: 0, product: 0 };
  #free: number[];
  #victims: RunningJob[];
  readonly #now: number;

  constructor({ now, free, running }: Snapshot) {
    this.#now = now;
    this.#free = [...free];
    this.#victims = running.filter(({ kind }) => kind === "training");
    for (const job of running) this.held[job.team] += gpusOf(job);
  }

  /** Starts the job if it fits, if necessary after preempting jobs that `mayPreempt` accepts. */
  start(job: WaitingJob, mayPreempt?: (victim: RunningJob) => boolean): boolean {
    const nodes = bestFit(job, this.#free) ?? (mayPreempt && this.#makeRoom(job, mayPreempt));
    if (!nodes) return false;
    this.actions.push({ start: job.id, nodes });
    this.held[job.team] += gpusOf(job);
    return true;
  }

  /**
   * Makes room for the job's pods, one at a time. If any pod finds no room, nothing is preempted.
   */
  #makeRoom(job: WaitingJob, mayPreempt: (victim: RunningJob) => boolean): number[] | undefined {
    const before = { free: [...this.#free], held: { ...this.held }, victims: this.#victims };
    const preemptions: Action[] = [];
    const nodes: number[] = [];
    while (nodes.length < job.pods) {
      const room = this.#cheapestRoom(job.gpusPerPod, mayPreempt);
      if (!room) {
        [this.#free, this.held, this.#victims] = [before.free, before.held, before.victims];
        return undefined;
      }
      for (const victim of room.victims) {
        preemptions.push({ preempt: victim.id });
        this.held[victim.team] -= gpusOf(victim);
        for (const node of victim.nodes) this.#free[node]! += victim.gpusPerPod;
      }
      this.#victims = this.#victims.filter((victim) => !room.victims.includes(victim));
      this.#free[room.node]! -= job.gpusPerPod;
      nodes.push(room.node);
    }
    this.actions.push(...preemptions);
    return nodes;
  }

  /**
   * Returns the node on which making room for a pod loses the least work, and the jobs to preempt
   * there.
   */
  #cheapestRoom(gpus: number, mayPreempt: (victim: RunningJob) => boolean) {
    const loss = (job: RunningJob) => gpusOf(job) * ((this.#now - job.since) % CHECKPOINT);
    const candidates = this.#victims.filter(mayPreempt).sort((a, b) => loss(a) - loss(b));
    let best: { node: number; victims: RunningJob[]; cost: number } | undefined;
    for (let node = 0; node < NODES; node++) {
      const room = { node, victims: [] as RunningJob[], cost: 0 };
      let free = this.#free[node]!;
      for (const victim of candidates) {
        if (free >= gpus) break;
        if (!victim.nodes.includes(node)) continue;
        room.victims.push(victim);
        room.cost += loss(victim);
        free += victim.gpusPerPod;
      }
      if (free >= gpus && (!best || room.cost < best.cost)) best = room;
    }
    return best;
  }
}
