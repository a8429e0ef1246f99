import type { Clock, Pod, Timer } from "@reconcile/api";
import { Cgroup, type CgroupSettings, type OOMKill } from "./cgroup";
import { firstTimeAbove, sumOf, type Segment } from "@/cluster/basics/usage";

/** Memory in bytes, and CPU in millicores. */
export interface Amounts {
  readonly cpu: number;
  readonly memory: number;
}

export interface ContainerStats extends Amounts {
  readonly name: string;
  /** False for a container that has only been idle. */
  readonly hasDeclaredUsage: boolean;
}

/** A container's main process. */
export interface Task {
  isRunning(): boolean;
  kill(): void;
}

/**
 * The part of a machine's kernel that shares out memory and CPU, and kills containers when memory runs out. Its only timer is set for
 * the next moment at which a limit is crossed, so a machine on which nothing grows has none.
 */
export class Kernel {
  readonly capacity: Amounts;
  /** The reader of the kernel's log. */
  onOOMKill: ((cgroup: Cgroup, pid: number) => void) | undefined;
  readonly #clock: Clock;
  readonly #tasks = new Map<Cgroup, Task & { readonly pid: number }>();
  #lastPid = 1_000;
  #timer: Timer | undefined;
  #watcher: { readonly level: number; readonly notify: () => void } | undefined;

  constructor(clock: Clock, capacity: Amounts) {
    this.#clock = clock;
    this.capacity = capacity;
  }

  /** Creates the cgroup of a container that has just started. */
  start(settings: CgroupSettings, task: Task): Cgroup {
    const cgroup = new Cgroup(
      settings,
      () => this.#clock.now(),
      () => this.#plan(),
    );
    this.#tasks.set(cgroup, { ...task, pid: ++this.#lastPid });
    this.#plan();
    return cgroup;
  }

  get availableMemory(): number {
    return this.#running().reduce((left, { memory }) => left - memory, this.capacity.memory);
  }

  /** Resolves as soon as less memory than this is available. Only the latest call does, because a machine has one kubelet. */
  whenAvailableBelow(bytes: number): Promise<void> {
    return new Promise((notify) => {
      this.#watcher = { level: this.capacity.memory - bytes, notify };
      this.#plan();
    });
  }

  /** The usage of a pod's running containers. */
  statsOf(podUid: string | undefined): ContainerStats[] {
    const shares = this.#cpuShares();
    return [...shares]
      .filter(([{ settings }]) => settings.podUid === podUid)
      .map(([{ settings, memory, hasDeclaredUsage }, cpu]) => ({
        name: settings.container,
        memory,
        hasDeclaredUsage,
        cpu: Math.floor(cpu),
      }));
  }

  shutDown(): void {
    this.#tasks.clear();
    this.#watcher = undefined;
    this.#timer?.stop();
  }

  #running(): Cgroup[] {
    for (const [cgroup, task] of this.#tasks) if (!task.isRunning()) this.#tasks.delete(cgroup);
    return [...this.#tasks.keys()];
  }

  /** Containers that compete for the cores get them in proportion to their requests. */
  #cpuShares(): Map<Cgroup, number> {
    // The bounds are those of `cpu.shares`.
    const weightOf = ({ settings }: Cgroup) => Math.min(Math.max(settings.cpuRequest, 2), 256_000);
    const modestFirst = this.#running().sort((a, b) => a.cpu / weightOf(a) - b.cpu / weightOf(b));
    const shares = new Map<Cgroup, number>();
    let left = this.capacity.cpu;
    let weights = modestFirst.reduce((sum, one) => sum + weightOf(one), 0);
    for (const cgroup of modestFirst) {
      const share = Math.min(cgroup.cpu, (left * weightOf(cgroup)) / weights);
      shares.set(cgroup, share);
      left -= share;
      weights -= weightOf(cgroup);
    }
    return shares;
  }

  #totalAt(time: number): Segment {
    return sumOf(this.#running().map((one) => one.memoryAt(time)));
  }

  /** A container's exit only postpones a crossing, so it needs no new plan. */
  #plan(): void {
    const now = this.#clock.now();
    const level = Math.min(this.capacity.memory, this.#watcher?.level ?? Infinity);
    const next = Math.min(
      firstTimeAbove(level, (time) => this.#totalAt(time), now),
      ...this.#running().map((one) =>
        firstTimeAbove(one.settings.memoryLimit, (time) => one.memoryAt(time), now),
      ),
    );
    this.#timer?.stop();
    this.#timer =
      next < Infinity ? this.#clock.setTimer(next - now, () => this.#enforce()) : undefined;
  }

  #enforce(): void {
    const now = this.#clock.now();
    for (const cgroup of this.#running())
      if (cgroup.memoryAt(now).bytes > cgroup.settings.memoryLimit) this.#kill(cgroup, "limit");
    while (this.#totalAt(now).bytes > this.capacity.memory) this.#kill(this.#victim(), "node");
    if (this.#watcher && this.#totalAt(now).bytes > this.#watcher.level) {
      this.#watcher.notify();
      this.#watcher = undefined;
    }
    this.#plan();
  }

  /** The highest OOM score: the share of the machine's memory in thousandths, plus `oom_score_adj`. */
  #victim(): Cgroup {
    const scoreOf = ({ memory, settings }: Cgroup) =>
      (1_000 * memory) / this.capacity.memory + settings.oomScoreAdj;
    return this.#running().reduce((worst, one) => (scoreOf(one) > scoreOf(worst) ? one : worst));
  }

  #kill(cgroup: Cgroup, scope: OOMKill["scope"]): void {
    const task = this.#tasks.get(cgroup)!;
    const age = this.#clock.now() - cgroup.startedAt;
    cgroup.oomKill = { scope, age, bytes: cgroup.memory, wasStarting: cgroup.isStarting };
    this.#tasks.delete(cgroup);
    task.kill();
    this.onOOMKill?.(cgroup, task.pid);
  }
}

/** Returns the usage of a pod's running containers. It stands for metrics-server, which asks the kubelets. */
export type StatsSource = (pod: Pod) => readonly ContainerStats[];
