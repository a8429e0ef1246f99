import type { Clock, Timer } from "@reconcile/api";

/** A vote: the proposed leader, and how recent that server's data is. */
export interface Vote {
  /** The id of the proposed leader. */
  readonly leader: number;
  /** The zxid of the proposed leader's last change. */
  readonly zxid: number | bigint;
  /** The latest epoch (a leader's term of office) that the proposed leader took part in. */
  readonly epoch: number;
}

/** How long a server waits for a better vote after it sees a majority, in ms. */
export const finalizeWait = 200;

/** Stage 9. Whether the vote `next` is better than `current`. */
export function totalOrderPredicate(next: Vote, current: Vote): boolean {
  throw new Error("not written yet: totalOrderPredicate");
}

/** Stage 9. Runs leader election on one server of the ensemble. */
export class FastLeaderElection {
  /** The leader's id, once the election is decided. */
  leader: number | undefined;
  readonly #own: Vote;
  readonly #size: number;
  readonly #clock: Clock;
  readonly #sendToAll: (vote: Vote) => void;

  /**
   * @param own this server's first vote: for itself
   * @param size the number of servers in the ensemble, including this one
   * @param sendToAll sends a vote to all other servers. Those that are down do not get it
   */
  constructor(own: Vote, size: number, clock: Clock, sendToAll: (vote: Vote) => void) {
    this.#own = own;
    this.#size = size;
    this.#clock = clock;
    this.#sendToAll = sendToAll;
  }

  /** Starts the election. */
  lookForLeader(): void {
    throw new Error("not written yet: FastLeaderElection.lookForLeader");
  }

  /** Handles a vote from another server. */
  receive(from: number, vote: Vote): void {
    throw new Error("not written yet: FastLeaderElection.receive");
  }
}
