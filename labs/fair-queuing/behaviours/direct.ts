import { countedClock, type Simulation } from "@/lib/sim";
import { frozen } from "@/labs/world/testing/given";
import type { QueueSet } from "../solution/queue_set";
import type { FlowRequest, QueuingConfig } from "../starter/flow_request";
import type { Context } from "./student";

/** How long a request takes in ms, and what it asks for. */
export interface Request
  extends Partial<FlowRequest["work"]>, Partial<Pick<FlowRequest, "hash" | "waitLimit">> {
  readonly takes?: number;
  /** `execute` rejects when it is done, or throws at once. */
  readonly fails?: "rejects" | "throws";
}

/** A QueueSet that is called without a network, for tests that choose each request's hash and wait limit. It has one queue unless told otherwise. */
export class DirectQueues {
  /** Starts and refusals in order, such as `10 ms: a` and `20 ms: b time-out`. */
  readonly events: string[] = [];
  /** The flows of the requests that have started, in order. */
  readonly started: string[] = [];
  readonly timers = { running: 0 };
  readonly sim: Simulation;
  readonly queueSet: QueueSet;
  #mistake: unknown;

  constructor(t: Context, seats: number, config: Partial<QueuingConfig> = {}) {
    this.sim = t.sim();
    this.queueSet = new t.student.queue_set.QueueSet(
      countedClock(this.sim.clock, this.timers),
      { queues: 1, handSize: 1, queueLengthLimit: 50, ...config },
      seats,
    );
  }

  /** Sends so many requests at once, and lets them arrive. */
  async send(
    flow: string,
    { takes = 10, hash = 0n, waitLimit = 15_000, fails, ...more }: Request = {},
    count = 1,
  ): Promise<void> {
    const work = { initialSeats: 1, finalSeats: 0, additionalLatency: 0, ...more };
    const failure = new Error("the handler fails");
    const note = (what: string) => this.events.push(`${this.sim.now} ms: ${what}`);
    const execute = (): Promise<void> => {
      note(flow);
      this.started.push(flow);
      if (fails === "throws") throw failure;
      const done = this.sim.clock.sleep(takes);
      return fails === "rejects" ? done.then(() => Promise.reject(failure)) : done;
    };
    for (let i = 0; i < count; i++) {
      this.queueSet.handle(frozen({ flow, hash, work, waitLimit }), execute).then(
        (outcome) => outcome === "executed" || note(`${flow} ${outcome}`),
        (error: unknown) => (error === failure ? note(`${flow} error`) : (this.#mistake = error)),
      );
    }
    await this.advance(0);
  }

  async advance(ms: number): Promise<void> {
    await this.sim.advance(ms);
    if (this.#mistake !== undefined) throw this.#mistake;
  }
}

/** A hash for which the student's dealHand deals exactly these queues. */
export function hashFor(t: Context, queues: number, ...hand: number[]): bigint {
  for (let hash = 0n; hash < 500n; hash++) {
    if (
      t.student.shuffle_sharding
        .dealHand(hash, queues, hand.length)
        .every((queue) => hand.includes(queue))
    )
      return hash;
  }
  return t.fail({
    en: `dealHand never deals the hand [${hand.join(", ")}] from ${queues} queues.`,
    zh: `dealHand 从未从 ${queues} 个队列里选出 [${hand.join(", ")}] 这个组合。`,
  });
}
