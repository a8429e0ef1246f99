import type { Disk, Term } from "@reconcile/api";

type Ballot = [term: Term, votedFor: string | null];

/** Term and vote are one record, so a crash cannot separate them. */
export class HardStateStore {
  readonly #disk: Disk;
  #ballot: Ballot;

  constructor(disk: Disk) {
    this.#disk = disk;
    this.#ballot = (disk.read("ballot") ?? [0, null]) as Ballot;
  }

  get currentTerm(): Term {
    return this.#ballot[0];
  }

  get votedFor(): string | null {
    return this.#ballot[1];
  }

  save(currentTerm: Term, votedFor: string | null): void {
    if (currentTerm === this.currentTerm && votedFor === this.votedFor) return;
    this.#ballot = [currentTerm, votedFor];
    this.#disk.write("ballot", this.#ballot);
    this.#disk.sync();
  }
}
