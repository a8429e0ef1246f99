import type { KeyValue } from "@reconcile/api";

/**
 * The position of a change in the history: `main` is the store's revision, and
 * `sub` numbers the changes within it from 0. A transaction that puts two keys
 * at revision 7 writes 7.0 and 7.1.
 */
export interface Revision {
  readonly main: number;
  readonly sub: number;
}

/** Whether `a` comes after `b`. */
export function isAfter(a: Revision, b: Revision): boolean {
  return a.main > b.main || (a.main === b.main && a.sub > b.sub);
}

/** A backend record: the state of a key after one change. */
export interface StoredKeyValue {
  readonly revision: Revision;
  /** For a deletion, only `key` and `modRevision` are set. */
  readonly kv: KeyValue;
  readonly tombstone: boolean;
}

/**
 * Stores every change by revision (etcd keeps these on disk, in bbolt). Nothing is overwritten:
 * each change is a new record.
 */
export class Backend {
  #records: StoredKeyValue[] = [];
  /** The revision of the last compaction. */
  #compacted = 0;

  /** Appends the next change. Revisions must increase. */
  append(record: StoredKeyValue): void {
    const last = this.#records[this.#records.length - 1];
    if (last !== undefined && !isAfter(record.revision, last.revision)) {
      const { main, sub } = record.revision;
      throw new Error(
        `the backend was written at ${main}.${sub} after ${last.revision.main}.${last.revision.sub}: every change needs a revision of its own, and they must ascend`,
      );
    }
    this.#records.push(record);
  }

  /** The record with exactly this revision. */
  get(revision: Revision): StoredKeyValue {
    const found = this.#records[this.#search(revision)];
    if (found === undefined || isAfter(found.revision, revision)) {
      const why =
        revision.main > this.#compacted
          ? "it was never written"
          : `it was never written, or compact(${this.#compacted}) deleted it because \`keep\` returned false`;
      throw new Error(
        `the backend has nothing at revision ${revision.main}.${revision.sub}: ${why}`,
      );
    }
    return found;
  }

  /** All records from revision `main` on, oldest first. */
  since(main: number): readonly StoredKeyValue[] {
    return this.#records.slice(this.#search({ main, sub: 0 }));
  }

  /**
   * Deletes every record at or before `main` for which `keep` returns false. `keep` receives the
   * same `Revision` object that was appended, so you can look it up in a `Set`, which compares
   * objects by identity.
   */
  compact(main: number, keep: (revision: Revision) => boolean): void {
    this.#compacted = main;
    const end = this.#search({ main: main + 1, sub: 0 });
    const kept = this.#records.slice(0, end).filter(({ revision }) => keep(revision));
    this.#records = [...kept, ...this.#records.slice(end)];
  }

  /** The index of the first record that is not before `revision`. */
  #search(revision: Revision): number {
    let low = 0;
    let high = this.#records.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (isAfter(revision, this.#records[middle]!.revision)) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
