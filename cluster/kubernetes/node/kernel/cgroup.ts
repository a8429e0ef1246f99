import { Consumer, mebibyte, sumOf, type Segment, type Usage } from "@/cluster/basics/usage";

/** The memory of a container whose program declares no usage. */
const idle: Segment = { bytes: 2 * mebibyte, slope: 0, until: Infinity };

/** The settings that the kubelet derives from a container's resources. An absent limit is Infinity. */
export interface CgroupSettings {
  readonly podUid: string;
  readonly container: string;
  /** The name of the main process, for the kernel's log. */
  readonly command: string;
  readonly memoryLimit: number;
  readonly cpuLimit: number;
  readonly cpuRequest: number;
  readonly oomScoreAdj: number;
}

/** The circumstances of an out-of-memory kill. */
export interface OOMKill {
  /** `limit`: the container reached its own limit. `node`: the whole machine ran out of memory. */
  readonly scope: "limit" | "node";
  readonly bytes: number;
  /** The ms since the container's start. */
  readonly age: number;
  readonly wasStarting: boolean;
}

/** A container's totals since its start, in ms. */
export interface CpuTimes {
  readonly used: number;
  /** The time in which it wanted to run. */
  readonly busy: number;
  /** The part of `busy` in which it wanted more than its limit. */
  readonly limited: number;
  /** The CPU time that the limit has withheld. */
  readonly throttled: number;
}

/** The programs of one container, with their usage and their limits. */
export class Cgroup {
  readonly settings: CgroupSettings;
  readonly startedAt: number;
  /** False as long as the container has only been idle. */
  hasDeclaredUsage = false;
  oomKill: OOMKill | undefined;
  readonly #now: () => number;
  readonly #onGrowth: () => void;
  readonly #consumers = new Set<Consumer>();
  readonly #cpu = { used: 0, busy: 0, limited: 0, throttled: 0 };
  #peak = 0;
  #accountedUntil: number;

  /** @param onGrowth called when the memory may reach a limit sooner than before */
  constructor(settings: CgroupSettings, now: () => number, onGrowth: () => void) {
    this.settings = settings;
    this.#now = now;
    this.#onGrowth = onGrowth;
    this.startedAt = this.#accountedUntil = now();
  }

  /** Starts a program. */
  add(usage: Usage): Consumer {
    this.#account();
    const consumer = new Consumer(usage, this.#now(), this.settings.cpuLimit);
    this.#consumers.add(consumer);
    this.hasDeclaredUsage = true;
    this.#onGrowth();
    return consumer;
  }

  remove(consumer: Consumer): void {
    this.#account();
    this.#consumers.delete(consumer);
  }

  /** Counts a request that the container has answered. */
  serve(): void {
    if (this.#consumers.size === 0) return;
    this.#account();
    if ([...this.#consumers].map((one) => one.serve(this.#now())).includes(true)) this.#onGrowth();
  }

  memoryAt(time: number): Segment {
    if (this.#consumers.size === 0) return idle;
    return sumOf([idle, ...[...this.#consumers].map((one) => one.memoryAt(time))]);
  }

  get memory(): number {
    return this.#inPages(this.memoryAt(this.#now()).bytes);
  }

  /** The most memory that it has used. */
  get peak(): number {
    this.#account();
    return Math.max(this.memory, this.#inPages(this.#peak));
  }

  get isStarting(): boolean {
    return [...this.#consumers].some((one) => one.isStartingAt(this.#now()));
  }

  /** The millicores that it uses if the machine has enough. */
  get cpu(): number {
    return Math.min(this.#demandAt(this.#now()), this.settings.cpuLimit);
  }

  get cpuTimes(): CpuTimes {
    this.#account();
    return { ...this.#cpu };
  }

  #inPages(bytes: number): number {
    return Math.min(Math.ceil(bytes / 4096) * 4096, this.settings.memoryLimit);
  }

  #demandAt(time: number): number {
    return [...this.#consumers].reduce((sum, one) => sum + one.demandAt(time), 0);
  }

  /** Adds the time since the last call to the totals. Call it before the programs change. */
  #account(): void {
    const now = this.#now();
    const cpu = this.#cpu;
    const { cpuLimit } = this.settings;
    // The demand for CPU changes only at the end of a start-up, where a segment ends too.
    for (let time = this.#accountedUntil; time < now;) {
      const { bytes, slope, until } = this.memoryAt(time);
      const ms = Math.min(until, now) - time;
      const demand = this.#demandAt(time);
      this.#peak = Math.max(this.#peak, bytes + slope * ms);
      cpu.used += (ms * Math.min(demand, cpuLimit)) / 1_000;
      cpu.throttled += (ms * Math.max(0, demand - cpuLimit)) / 1_000;
      if (demand > 0) cpu.busy += ms;
      if (demand > cpuLimit) cpu.limited += ms;
      time = Math.min(until, now);
    }
    this.#accountedUntil = now;
  }
}
