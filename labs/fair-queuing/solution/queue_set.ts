import type { Clock } from "@reconcile/api";
import {
  seatsOf,
  type FlowRequest,
  type Outcome,
  type QueuingConfig,
  type WorkEstimate,
} from "./flow_request";
import { dealHand } from "./shuffle_sharding";

/**
 * How long a request is expected to take, in ms. When it ends, its queue's `nextDispatchR` is
 * corrected with the actual time.
 */
const estimatedServiceDuration = 3;

interface WaitingRequest extends FlowRequest {
  /** The value of the progress meter R (see `#currentR`) when the request arrived. */
  readonly arrivalR: number;
  readonly dispatch: () => void;
}

/** A queue, with its waiting requests and the seats that its other requests hold. */
interface Queue {
  readonly requestsWaiting: WaitingRequest[];
  requestsExecuting: number;
  seatsInUse: number;
  /** The value of the progress meter R at which this queue's next request is due. */
  nextDispatchR: number;
}

/**
 * The seats of one priority level, and the queues in which requests wait for them
 * (fairqueuing/queueset/queueset.go). It omits metrics and changes to the number of queues. It also
 * never winds R back, because a floating-point number does not overflow here.
 */
export class QueueSet {
  readonly queues: readonly Queue[];
  /** Seats that requests occupy. */
  seatsInUse = 0;
  concurrencyLimit: number;
  readonly #clock: Clock;
  readonly #config: QueuingConfig;
  /** The queues that have waiting or executing requests. */
  readonly #active = new Set<Queue>();
  #seatsWaiting = 0;
  #requestsExecuting = 0;
  /**
   * The progress meter R: the work, in seat-milliseconds, that a queue would have been entitled to
   * if it had been active since the start.
   */
  #currentR = 0;
  #lastTime: number;
  /** The index of the queue that was served last. The next search starts after it (round robin). */
  #robin = -1;
  #arrivals = 0;

  constructor(clock: Clock, config: QueuingConfig, concurrencyLimit: number) {
    this.#clock = clock;
    this.#config = config;
    this.concurrencyLimit = concurrencyLimit;
    this.#lastTime = clock.now();
    this.queues = Array.from({ length: config.queues }, () => ({
      requestsWaiting: [],
      requestsExecuting: 0,
      seatsInUse: 0,
      nextDispatchR: 0,
    }));
  }

  /**
   * Executes a request as soon as there are seats for it, or rejects it. An exception from
   * `execute` is rethrown.
   */
  async handle(request: FlowRequest, execute: () => Promise<void>): Promise<Outcome> {
    this.#syncTime();
    const seats = seatsOf(request.work);
    if (this.queues.length === 0) {
      if (!this.#hasRoomFor(seats)) return "concurrency-limit";
      this.#occupy(undefined, seats);
      return this.#carryOut(undefined, request.work, execute);
    }
    const queue = this.#shortestQueue(request.hash);
    if (
      this.seatsInUse >= this.concurrencyLimit &&
      queue.requestsWaiting.length >= this.#config.queueLengthLimit
    )
      return "queue-full";
    if (!(await this.#turn(queue, request))) return "time-out";
    return this.#carryOut(queue, request.work, execute);
  }

  setConcurrencyLimit(limit: number): void {
    this.#syncTime();
    this.concurrencyLimit = limit;
    this.#dispatch();
  }

  /**
   * Returns the queue in the flow's hand that has the least work waiting. The search's starting
   * point rotates, so that ties do not always go to the same queue.
   */
  #shortestQueue(hash: bigint): Queue {
    const hand = dealHand(hash, this.queues.length, this.#config.handSize);
    const first = this.#arrivals++ % hand.length;
    return [...hand.slice(first), ...hand.slice(0, first)]
      .map((index) => this.queues[index]!)
      .reduce((best, queue) => (workWaiting(queue) < workWaiting(best) ? queue : best));
  }

  /** Resolves to true when the request has its seats, and to false when it has waited too long. */
  #turn(queue: Queue, request: FlowRequest): Promise<boolean> {
    return new Promise((resolve) => {
      const timer = this.#clock.setTimer(request.waitLimit, () => {
        this.#syncTime();
        this.#remove(queue, waiting);
        catchUp(queue);
        resolve(false);
      });
      const waiting: WaitingRequest = {
        ...request,
        arrivalR: this.#currentR,
        dispatch: () => {
          timer.stop();
          resolve(true);
        },
      };
      // A queue that was idle starts at the current R, with no credit or debt from the past.
      if (!this.#active.has(queue)) queue.nextDispatchR = this.#currentR;
      this.#active.add(queue);
      queue.requestsWaiting.push(waiting);
      this.#seatsWaiting += seatsOf(request.work);
      catchUp(queue);
      this.#dispatch();
    });
  }

  /**
   * Dispatches requests until the next one does not fit. Smaller requests may not overtake that
   * one.
   */
  #dispatch(): void {
    while (this.#seatsWaiting > 0 && this.seatsInUse < this.concurrencyLimit) {
      const index = this.#nextQueue();
      const queue = this.queues[index]!;
      const [request] = queue.requestsWaiting;
      if (request === undefined || !this.#hasRoomFor(seatsOf(request.work))) return;
      this.#robin = index;
      this.#occupy(queue, seatsOf(request.work));
      this.#remove(queue, request);
      queue.nextDispatchR += totalWork(request.work);
      request.dispatch();
    }
  }

  /**
   * Returns the index of the queue whose first request would finish first if every active queue had
   * an equal share of the seats.
   */
  #nextQueue(): number {
    let best = -1;
    let earliest = Infinity;
    for (let i = 1; i <= this.queues.length; i++) {
      const index = (this.#robin + i) % this.queues.length;
      const { requestsWaiting, nextDispatchR } = this.queues[index]!;
      const [request] = requestsWaiting;
      if (request === undefined) continue;
      const finishR = nextDispatchR + totalWork(request.work);
      if (finishR < earliest) [best, earliest] = [index, finishR];
    }
    return best;
  }

  async #carryOut(
    queue: Queue | undefined,
    work: WorkEstimate,
    execute: () => Promise<void>,
  ): Promise<Outcome> {
    const start = this.#clock.now();
    try {
      await execute();
      return "executed";
    } finally {
      this.#syncTime();
      this.#requestsExecuting--;
      if (queue !== undefined) {
        queue.requestsExecuting--;
        const took = this.#clock.now() - start;
        queue.nextDispatchR -= work.initialSeats * (estimatedServiceDuration - took);
        catchUp(queue);
        this.#settle(queue);
      }
      // The response is ready, but the request keeps its seats during the remaining work, such as
      // notifying watchers.
      if (work.additionalLatency > 0)
        this.#clock.setTimer(work.additionalLatency, () => {
          this.#syncTime();
          this.#free(queue, seatsOf(work));
        });
      else this.#free(queue, seatsOf(work));
    }
  }

  #hasRoomFor(seats: number): boolean {
    // A request that needs more seats than the limit runs only when no other request is executing.
    if (seats > this.concurrencyLimit) return this.#requestsExecuting === 0;
    return this.seatsInUse + seats <= this.concurrencyLimit;
  }

  #occupy(queue: Queue | undefined, seats: number): void {
    this.seatsInUse += seats;
    this.#requestsExecuting++;
    if (queue === undefined) return;
    queue.seatsInUse += seats;
    queue.requestsExecuting++;
  }

  #free(queue: Queue | undefined, seats: number): void {
    this.seatsInUse -= seats;
    if (queue !== undefined) queue.seatsInUse -= seats;
    this.#dispatch();
  }

  #remove(queue: Queue, request: WaitingRequest): void {
    queue.requestsWaiting.splice(queue.requestsWaiting.indexOf(request), 1);
    this.#seatsWaiting -= seatsOf(request.work);
    this.#settle(queue);
  }

  #settle(queue: Queue): void {
    if (queue.requestsWaiting.length === 0 && queue.requestsExecuting === 0)
      this.#active.delete(queue);
  }

  /**
   * Advances R by the seat-milliseconds since the last call, divided by the number of active
   * queues. Call it before every change of state.
   */
  #syncTime(): void {
    const now = this.#clock.now();
    const seats = Math.min(this.seatsInUse + this.#seatsWaiting, this.concurrencyLimit);
    if (this.#active.size > 0)
      this.#currentR += ((now - this.#lastTime) * seats) / this.#active.size;
    this.#lastTime = now;
  }
}

/**
 * Makes sure that no request is due before it arrived, so that a queue cannot save its unused share
 * for later (boundNextDispatchLocked).
 */
function catchUp(queue: Queue): void {
  const [oldest] = queue.requestsWaiting;
  if (oldest !== undefined) queue.nextDispatchR = Math.max(queue.nextDispatchR, oldest.arrivalR);
}

/** Returns a request's estimated work, in seat-milliseconds. */
function totalWork({ initialSeats, finalSeats, additionalLatency }: WorkEstimate): number {
  return initialSeats * estimatedServiceDuration + finalSeats * additionalLatency;
}

function workWaiting({ requestsWaiting }: Queue): number {
  return requestsWaiting.reduce((sum, { work }) => sum + totalWork(work), 0);
}
