import type { Disk, HardState, Term } from "@reconcile/api";

/**
 * Stage 2. The term and the vote. A server must still know both after a crash,
 * because others rely on what it has told them.
 */
export class HardStateStore {
  readonly #disk: Disk;
  #state: HardState;

  constructor(disk: Disk) {
    this.#disk = disk;
    // Stage 2: so far, a restarted server starts like a new one.
    this.#state = { currentTerm: 0, votedFor: null };
  }

  get currentTerm(): Term {
    return this.#state.currentTerm;
  }

  get votedFor(): string | null {
    return this.#state.votedFor;
  }

  /** Updates both values. */
  save(currentTerm: Term, votedFor: string | null): void {
    this.#state = { currentTerm, votedFor };
    // Stage 2: so far the state is only in memory, and a crash loses it.
  }
}
