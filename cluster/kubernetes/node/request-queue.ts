import type { Consumer } from "@/cluster/basics/usage";
import type { DaemonContext } from "./daemon";

const oneCore = 1_000;

export interface RequestCosts {
  /** The CPU time of one request, in ms. */
  readonly cpuTime: number;
  /** The period over which the CPU usage is averaged, in ms. */
  readonly usagePeriod: number;
}

/** The requests of a server with one thread. They wait for the CPU in the order of their arrival. */
export class RequestQueue {
  readonly #context: DaemonContext;
  readonly #costs: RequestCosts;
  #busyUntil = 0;
  #recentRequests = 0;
  #isStopped = false;

  constructor(context: DaemonContext, costs: RequestCosts) {
    this.#context = context;
    this.#costs = costs;
  }

  /** The time that the waiting requests still need, in ms. */
  get backlog(): number {
    return Math.max(0, this.#busyUntil - this.#context.host.clock.now());
  }

  /** Resolves when a request that arrives now has had its CPU time. */
  process(): Promise<void> {
    const { host, cgroup } = this.#context;
    const cores = Math.min(1, (cgroup?.settings.cpuLimit ?? oneCore) / oneCore);
    const delay = this.backlog + Math.ceil(this.#costs.cpuTime / cores);
    this.#busyUntil = host.clock.now() + delay;
    this.#recentRequests++;
    return host.clock.sleep(delay);
  }

  /** Keeps the container's CPU usage in step with its requests, until the queue is stopped. */
  async reportUsage(): Promise<void> {
    const { host, cgroup } = this.#context;
    const { cpuTime, usagePeriod } = this.#costs;
    let consumer: Consumer | undefined;
    while (cgroup && !this.#isStopped) {
      const cpu = Math.ceil((this.#recentRequests * cpuTime * oneCore) / usagePeriod);
      this.#recentRequests = 0;
      if (consumer) cgroup.remove(consumer);
      consumer = cpu > 0 ? cgroup.add({ cpu }) : undefined;
      await host.clock.sleep(usagePeriod);
    }
  }

  stop(): void {
    this.#isStopped = true;
  }
}
