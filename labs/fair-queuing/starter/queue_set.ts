import type { Clock } from "@reconcile/api";
import { seatsOf, type FlowRequest, type Outcome, type QueuingConfig } from "./flow_request";
import { dealHand } from "./shuffle_sharding";

/** A request that is waiting for seats. Add any fields you need. */
interface WaitingRequest extends FlowRequest {
  /** Wakes the waiting `handle` call once the request has its seats. */
  readonly dispatch: () => void;
}

/** Add any fields you need. */
interface Queue {
  /** Ordered oldest first. */
  readonly requestsWaiting: WaitingRequest[];
}

/** Stages 3 to 5. The seats of one priority level, and the queues in which requests wait for them. */
export class QueueSet {
  /** The trace viewer draws these queues when a test fails. */
  readonly queues: readonly Queue[];
  /** The current number of seats. */
  concurrencyLimit: number;
  readonly #clock: Clock;
  readonly #config: QueuingConfig;

  constructor(clock: Clock, config: QueuingConfig, concurrencyLimit: number) {
    this.#clock = clock;
    this.#config = config;
    this.concurrencyLimit = concurrencyLimit;
    this.queues = Array.from({ length: config.queues }, () => ({ requestsWaiting: [] }));
  }

  /** Calls `execute` as soon as the request gets its seats, and resolves to the outcome. */
  async handle(request: FlowRequest, execute: () => Promise<void>): Promise<Outcome> {
    throw new Error("not written yet: QueueSet.handle");
  }

  /** Changes the number of seats. */
  setConcurrencyLimit(limit: number): void {
    throw new Error("not written yet: QueueSet.setConcurrencyLimit");
  }
}
