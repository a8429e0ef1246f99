import type { Disk, HardState, Term } from "@reconcile/api";

/**
 * Stage 1. The term and the vote. A server must still know both after a crash,
 * because others rely on what it has told them.
 */
export class HardStateStore {
  readonly #disk: Disk;
  #state: HardState;

  constructor(disk: Disk) {
    this.#disk = disk;
    // A new server starts in term 0 with no vote. A restarted server finds its saved state on disk.
    this.#state = { currentTerm: 0, votedFor: null };
  }

  get currentTerm(): Term {
    return this.#state.currentTerm;
  }

  get votedFor(): string | null {
    return this.#state.votedFor;
  }

  /** Updates both values, and returns only once they are durable. */
  save(currentTerm: Term, votedFor: string | null): void {
    throw new Error("not written yet: HardStateStore.save");
  }
}
