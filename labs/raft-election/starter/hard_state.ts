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
    // A new server is in term 0 and has not voted. After a crash, there is
    // something on the disk.
    this.#state = { currentTerm: 0, votedFor: null };
  }

  get currentTerm(): Term {
    return this.#state.currentTerm;
  }

  get votedFor(): string | null {
    return this.#state.votedFor;
  }

  /** Changes both, and returns only when a crash can no longer undo the change. */
  save(currentTerm: Term, votedFor: string | null): void {
    throw new Error("not written yet: HardStateStore.save");
  }
}
