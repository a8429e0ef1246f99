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

/** Whether `next` is better than `current`: the newer data wins, then the higher id. */
export function totalOrderPredicate(next: Vote, current: Vote): boolean {
  if (next.epoch !== current.epoch) return next.epoch > current.epoch;
  if (next.zxid !== current.zxid) return next.zxid > current.zxid;
  return next.leader > current.leader;
}

/** One server of an ensemble that looks for a leader. Follows server/quorum/FastLeaderElection.java, for a single round. */
export class FastLeaderElection {
  leader: number | undefined;
  #proposal: Vote;
  readonly #id: number;
  readonly #size: number;
  readonly #clock: Clock;
  readonly #sendToAll: (vote: Vote) => void;
  /** The latest vote of each server. */
  readonly #votes = new Map<number, Vote>();
  #decision: Timer | undefined;

  constructor(own: Vote, size: number, clock: Clock, sendToAll: (vote: Vote) => void) {
    this.#proposal = own;
    this.#id = own.leader;
    this.#size = size;
    this.#clock = clock;
    this.#sendToAll = sendToAll;
  }

  lookForLeader(): void {
    this.#propose(this.#proposal);
  }

  receive(from: number, vote: Vote): void {
    this.#votes.set(from, vote);
    if (totalOrderPredicate(vote, this.#proposal)) this.#propose(vote);
    else this.#count();
  }

  #propose(vote: Vote): void {
    this.#proposal = vote;
    this.#votes.set(this.#id, vote);
    this.#sendToAll(vote);
    this.#decision?.stop();
    this.#decision = undefined;
    this.#count();
  }

  #count(): void {
    const { leader } = this.#proposal;
    const supporters = [...this.#votes.values()].filter((vote) => vote.leader === leader);
    if (supporters.length * 2 <= this.#size) return;
    this.#decision ??= this.#clock.setTimer(finalizeWait, () => {
      this.leader = leader;
    });
  }
}
