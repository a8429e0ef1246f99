import type { Disk, Entry, Term } from "@reconcile/api";

/**
 * Given. An election only needs to know where the log ends. The log is on disk
 * under the key "log". How entries get there is the subject of the next lab.
 */
export class RaftLog {
  readonly #entries: readonly Entry[];

  constructor(disk: Disk) {
    this.#entries = (disk.read("log") ?? []) as readonly Entry[];
  }

  /** The index of the last entry; 0 if there is none. */
  get lastIndex(): number {
    return this.#entries.at(-1)?.index ?? 0;
  }

  /** The term of the last entry; 0 if there is none. */
  get lastTerm(): Term {
    return this.#entries.at(-1)?.term ?? 0;
  }
}
