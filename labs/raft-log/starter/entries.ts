import type { Disk, Entry, Term } from "@reconcile/api";

/**
 * Given. Stores the log entries in memory and on disk. A change is durable only after the next
 * `sync`; a crash before then loses it.
 *
 * The beginning of a log may have been deleted (`compact`). The term of the
 * last deleted entry is still known. If nothing has been deleted, that
 * position is index 0 with term 0.
 */
export class Entries {
  readonly #disk: Disk;
  #base: { readonly index: number; readonly term: Term };
  #entries: Entry[];

  constructor(disk: Disk) {
    this.#disk = disk;
    this.#base = (disk.read("log") ?? { index: 0, term: 0 }) as {
      readonly index: number;
      readonly term: Term;
    };
    this.#entries = disk
      .keys()
      .filter((key) => key.startsWith("log/"))
      .map((key) => disk.read(key) as Entry);
  }

  /**
   * The index of the first remaining entry. If the log is empty, the index that the next entry will
   * get.
   */
  get firstIndex(): number {
    return this.#base.index + 1;
  }

  get lastIndex(): number {
    return this.#base.index + this.#entries.length;
  }

  get lastTerm(): Term {
    return this.#entries.at(-1)?.term ?? this.#base.term;
  }

  /** The term of the entry at `index`. Also works for the position just before the first entry. Undefined if the log does not reach that far, or if the entry was deleted. */
  term(index: number): Term | undefined {
    return index === this.#base.index
      ? this.#base.term
      : this.#entries[index - this.firstIndex]?.term;
  }

  /** Returns the entries from `from` to `to`, inclusive. Indexes outside the log are skipped. */
  slice(from: number, to = this.lastIndex): Entry[] {
    return this.#entries.slice(
      Math.max(0, from - this.firstIndex),
      Math.max(0, to - this.#base.index),
    );
  }

  /** Appends entries. The first one must come directly after the last entry in the log. */
  append(entries: readonly Entry[]): void {
    for (const entry of entries) {
      if (entry.index !== this.lastIndex + 1) {
        throw new Error(
          `The log ends at index ${this.lastIndex}; an entry with index ${entry.index} cannot be appended.`,
        );
      }
      this.#entries.push(entry);
      this.#disk.write(keyOf(entry.index), entry);
    }
  }

  /** Removes the entry at `index` and everything after it. */
  truncate(index: number): void {
    for (const entry of this.#entries.splice(Math.max(0, index - this.firstIndex)))
      this.#disk.delete(keyOf(entry.index));
  }

  /** Deletes the entries up to and including `index`. The others stay. */
  compact(index: number): void {
    const term = this.term(index);
    if (term === undefined || index <= this.#base.index) return;
    for (const entry of this.#entries.splice(0, index - this.#base.index))
      this.#disk.delete(keyOf(entry.index));
    this.#startAfter(index, term);
  }

  /** Deletes all entries. The next entry will follow the given index and term. */
  restore(index: number, term: Term): void {
    this.truncate(this.firstIndex);
    this.#startAfter(index, term);
  }

  /** Flushes all earlier writes to disk. */
  sync(): void {
    this.#disk.sync();
  }

  #startAfter(index: number, term: Term): void {
    this.#base = { index, term };
    this.#disk.write("log", this.#base);
  }
}

/** Keys sort as strings, so pad with zeros to keep them in index order. */
function keyOf(index: number): string {
  return `log/${String(index).padStart(9, "0")}`;
}
