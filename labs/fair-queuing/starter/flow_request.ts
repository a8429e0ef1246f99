/** Given. The request data that the queues work with. */

/** An estimate of the server capacity that a request needs. */
export interface WorkEstimate {
  /** Seats needed while the request executes. A small request needs one. */
  readonly initialSeats: number;
  /** Seats needed for work after the response, such as notifying watchers of a change. */
  readonly finalSeats: number;
  /** How long that work continues after the response, in ms. */
  readonly additionalLatency: number;
}

export interface FlowRequest {
  /**
   * The request's flow, such as `service-accounts/alice`. Requests in the same flow share queues.
   */
  readonly flow: string;
  /** The same flow always has the same 64-bit hash. */
  readonly hash: bigint;
  readonly work: WorkEstimate;
  /** How long the request may wait for seats, in ms. */
  readonly waitLimit: number;
}

/** The request was either executed or rejected for one of three reasons. */
export type Outcome = "executed" | "queue-full" | "time-out" | "concurrency-limit";

export interface QueuingConfig {
  /** The number of queues. With 0, a request either gets seats immediately or is rejected. */
  readonly queues: number;
  /** How many of the queues each flow may use. */
  readonly handSize: number;
  /** The maximum number of requests waiting in one queue. */
  readonly queueLengthLimit: number;
}

/** Returns the number of seats that a request holds from start to finish. */
export function seatsOf({ initialSeats, finalSeats }: WorkEstimate): number {
  return Math.max(initialSeats, finalSeats);
}

/** Returns a slight overestimate of the hash bits needed to deal a hand (RequiredEntropyBits). */
export function requiredEntropyBits(queues: number, handSize: number): number {
  return Math.ceil(Math.log2(queues) * handSize);
}

/**
 * Whether hands of this size can be dealt evenly from this many queues. If that takes more than 60
 * of the hash's 64 bits, some hands become less likely than others.
 */
export function canBeDealt({ queues, handSize }: Omit<QueuingConfig, "queueLengthLimit">): boolean {
  return (
    handSize >= 1 &&
    handSize <= queues &&
    queues <= 2 ** 26 &&
    requiredEntropyBits(queues, handSize) <= 60
  );
}
