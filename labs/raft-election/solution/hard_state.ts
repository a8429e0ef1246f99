import type { Disk, HardState, Term } from "@reconcile/api";

/**
 * Stores the term and the vote on disk. Other servers rely on both, so `save` returns only once
 * they are durable. (etcd syncs its HardState to the write-ahead log before it sends any messages
 * that depend on it.)
 */
export class HardStateStore {
  readonly #disk: Disk;
  #state: HardState;

  constructor(disk: Disk) {
    this.#disk = disk;
    this.#state = (disk.read("hardState") ?? { currentTerm: 0, votedFor: null }) as HardState;
  }

  get currentTerm(): Term {
    return this.#state.currentTerm;
  }

  get votedFor(): string | null {
    return this.#state.votedFor;
  }

  save(currentTerm: Term, votedFor: string | null): void {
    this.#state = { currentTerm, votedFor };
    this.#disk.write("hardState", this.#state);
    this.#disk.sync();
  }
}
