import {
  deepCopy,
  type Deployment,
  type DeploymentSpec,
  type ReplicaSet,
  type Timer,
} from "@reconcile/api";
import { deployments } from "@/labs/world/apiserver/resources/strategies";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import type { Simulation } from "@/lib/sim";
import { ManualClock } from "@/lib/sim/manual-clock";
import type { syncDeployment } from "../solution/controller";
import { progressOf, sizeOf, sum } from "../starter/objects";
import { LoadBalancer, type Traffic } from "./load-balancer";
import { RunningPod, type Program } from "./pod";

/** Pods of this image never finish warming up. */
export const brokenImage = "broken";
/** From a change to the controllers' reaction, in ms. */
const syncDelay = 250;
const maxPods = 200;

export interface RolloutOptions {
  readonly sync: typeof syncDeployment;
  /** What is already running at time 0. */
  readonly spec: DeploymentSpec;
  readonly program?: Program;
  readonly traffic?: Traffic;
  /** In ms; between 4 and 8 s unless given. */
  readonly warmUp?: number;
}

export const imageOf = ({ spec }: ReplicaSet | Deployment) =>
  spec?.template?.spec?.containers[0]?.image ?? "";
const nameOf = (set: ReplicaSet) => set.metadata?.name ?? "";

/**
 * One Deployment with its ReplicaSets, pods and load balancer. It runs on a clock of its own and writes only states to the
 * simulation's trace, which would otherwise drown in requests.
 */
export class Rollout {
  readonly clock = new ManualClock();
  readonly balancer: LoadBalancer | undefined;
  deployment: Deployment = { metadata: { name: "web", uid: "web" } };
  /** The extremes so far. `pods` leaves out terminating pods; `versions` counts them. */
  readonly worst = { pods: 0, available: Infinity, versions: 0 };
  /** When the status last turned to complete, in ms. */
  completedAt: number | undefined;
  readonly #sim: Simulation;
  readonly #options: RolloutOptions;
  readonly #sets = new Map<string, ReplicaSet>();
  readonly #pods = new Map<string, RunningPod[]>();
  /** Served and lost requests, one field a second, so that the viewer reports only the newest as a change. */
  readonly #history: Record<string, string> = {};
  #created = 0;
  #syncDue = false;
  #deadline: Timer | undefined;

  constructor(sim: Simulation, options: RolloutOptions) {
    this.#sim = sim;
    this.#options = options;
    this.balancer = options.traffic && new LoadBalancer(this.clock, sim.random, options.traffic);
    sim.spawn("deployment", () => ({}));
    if (this.balancer) sim.spawn("balancer", () => ({}));
    this.edit(options.spec);
    this.#sync();
    this.#sync();
    this.worst.available = Infinity;
    this.clock.setTimer(0, () => this.#showTraffic());
  }

  get replicaSets(): ReplicaSet[] {
    return [...this.#sets.values()];
  }

  /** The reason of the `Progressing` condition. */
  get progress(): string {
    return progressOf(this.deployment.status)?.reason ?? "";
  }

  edit(change: Partial<DeploymentSpec>): void {
    const spec = deepCopy({ selector: {}, template: {}, ...this.deployment.spec, ...change });
    this.deployment = { ...this.deployment, spec };
    deployments.applyDefaults?.(this.deployment);
    this.completedAt = undefined;
    this.#wake();
  }

  advance(ms: number): void {
    this.clock.advanceTo(this.clock.now() + ms);
    this.#catchUp();
  }

  /** Runs until the rollout is complete and the load balancer has forgotten the old pods, or for `limit` ms. Returns whether it got there. */
  finish(limit: number): boolean {
    for (let waited = 0; waited < limit; waited += 1_000) {
      this.advance(1_000);
      if (
        this.completedAt !== undefined &&
        this.replicaSets.every((set) => this.#visiblePods(set).every((pod) => pod.active))
      )
        return true;
    }
    return false;
  }

  readonly #wake = (): void => {
    if (this.#syncDue) return;
    this.#syncDue = true;
    this.clock.setTimer(syncDelay, () => {
      this.#syncDue = false;
      this.#sync();
    });
  };

  #sync(): void {
    const now = this.clock.now();
    const replicaSets = this.replicaSets.map((set) => this.#syncReplicaSet(set));
    const livePods = (set: ReplicaSet) =>
      this.#podsOf(set).filter(({ phase }) => phase !== "gone").length;
    const { worst } = this;
    worst.pods = Math.max(worst.pods, sum(replicaSets, sizeOf));
    worst.available = Math.min(
      worst.available,
      sum(replicaSets, (set) => set.status?.availableReplicas ?? 0),
    );
    worst.versions = Math.max(worst.versions, replicaSets.filter(livePods).length);

    const writes = this.#options.sync({ deployment: this.deployment, replicaSets, livePods, now });
    const changed = [...writes.create, ...writes.update];
    for (const set of changed) {
      this.#sets.set(nameOf(set), {
        ...set,
        metadata: { creationTimestamp: timestamp(now), ...set.metadata },
      });
    }
    for (const set of writes.remove) this.#sets.delete(nameOf(set));
    const reason = this.progress;
    this.deployment = writes.deployment ?? this.deployment;
    if (changed.length > 0 || reason !== this.progress) this.#wake();
    const complete = changed.length === 0 && this.progress === "NewReplicaSetAvailable";
    this.completedAt = complete ? (this.completedAt ?? now) : undefined;
    this.#deadline?.stop();
    if (writes.requeueAfter !== undefined)
      this.#deadline = this.clock.setTimer(writes.requeueAfter, this.#wake);
    this.#showDeployment();
  }

  #syncReplicaSet(set: ReplicaSet): ReplicaSet {
    const replicas = sizeOf(set);
    if (!Number.isInteger(replicas) || replicas < 0 || replicas > maxPods) {
      throw new RangeError(
        `${nameOf(set)} has spec.replicas ${replicas}; it must be a whole number from 0 to ${maxPods}`,
      );
    }
    const pods = this.#podsOf(set).filter((pod) => pod.active);
    while (pods.length < replicas) pods.push(this.#startPod(set));
    if (pods.length > replicas) pods.sort((a, b) => a.readySince - b.readySince || 0);
    for (const pod of pods.splice(replicas)) pod.delete();
    const readyBy = (time: number) => pods.filter(({ readySince }) => readySince <= time).length;
    const now = this.clock.now();
    const availableReplicas = readyBy(now - (set.spec?.minReadySeconds ?? 0) * 1000);
    const synced = { ...set, status: { replicas, readyReplicas: readyBy(now), availableReplicas } };
    this.#sets.set(nameOf(set), synced);
    return synced;
  }

  #startPod(set: ReplicaSet): RunningPod {
    const { program, traffic, warmUp = this.#sim.random.int(4_000, 8_000) } = this.#options;
    const pod = new RunningPod({
      name: `${imageOf(set)}-${++this.#created}`,
      spec: set.spec?.template?.spec,
      clock: this.clock,
      program,
      warmUp: imageOf(set) === brokenImage ? Infinity : this.clock.now() === 0 ? 0 : warmUp,
      capacity: traffic?.podCapacity ?? Infinity,
      onChange: ({ name, phase }) => {
        this.#catchUp();
        this.#sim.state(name, { phase });
        if (phase === "ready" || phase === "preStop")
          this.balancer?.announce(pod, phase === "ready");
        if (phase === "ready")
          this.clock.setTimer((set.spec?.minReadySeconds ?? 0) * 1000, this.#wake);
        if (phase === "ready" || phase === "gone") this.#wake();
      },
    });
    this.#pods.set(nameOf(set), [...this.#podsOf(set), pod]);
    this.#catchUp();
    this.#sim.spawn(pod.name, () => ({}));
    pod.start();
    return pod;
  }

  #podsOf(set: ReplicaSet): RunningPod[] {
    return this.#pods.get(nameOf(set)) ?? [];
  }

  #visiblePods(set: ReplicaSet): RunningPod[] {
    return this.#podsOf(set).filter((pod) => pod.phase !== "gone" || this.balancer?.routesTo(pod));
  }

  #catchUp(): void {
    const behind = this.clock.now() - this.#sim.now;
    if (behind > 0) this.#sim.advanceSync(behind);
  }

  #showDeployment(): void {
    this.#catchUp();
    this.#sim.state("deployment", {
      desired: sizeOf(this.deployment),
      progress: this.progress,
      sets: this.replicaSets.map((set) => ({
        ...shownSet(set),
        pods: this.#visiblePods(set).map(({ name }) => name),
      })),
    });
  }

  #showTraffic(): void {
    const { balancer } = this;
    if (balancer === undefined) return;
    this.#catchUp();
    const routes = [...this.#pods.values()].flat().filter((pod) => balancer.routesTo(pod));
    const second = this.clock.now() / 1000;
    if (second > 0)
      this.#history[`second ${second}`] = (balancer.seconds[second - 1] ?? [0, 0]).join("/");
    this.#sim.state("balancer", {
      ...balancer.outcomes,
      routes: routes.map(({ name }) => name),
      ...this.#history,
    });
    this.clock.setTimer(1_000, () => this.#showTraffic());
  }
}

/** A ReplicaSet as the picture reads it. */
export function shownSet(set: ReplicaSet) {
  return {
    image: imageOf(set),
    size: String(sizeOf(set)),
    available: set.status?.availableReplicas ?? 0,
  };
}
