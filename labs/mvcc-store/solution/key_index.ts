import { isAfter, type Revision } from "./backend";

/**
 * One lifetime of a key, from its creation to its deletion. A deleted key's last generation is
 * empty until the key is created again.
 */
export interface Generation {
  /** The revision of the generation's first put, or undefined while it is empty. */
  created: Revision | undefined;
  /** The number of revisions that the generation has had, including compacted ones. */
  version: number;
  /**
   * The revisions that are still stored, in order. If the generation has ended, the last one is the
   * tombstone.
   */
  revisions: Revision[];
}

/** A key's state at some revision. */
export interface KeyState {
  /** The revision of the key's last change. The backend stores the value under this revision. */
  readonly modified: Revision;
  readonly created: Revision;
  readonly version: number;
}

/**
 * The index entry of one key (etcd's server/storage/mvcc/key_index.go). It holds the key's
 * revisions, but not its values.
 */
export class KeyIndex {
  modified: Revision = { main: 0, sub: 0 };
  generations: Generation[] = [newGeneration()];

  /** True if the key has no revisions left, so it can be removed from the index. */
  get isEmpty(): boolean {
    return this.generations.length === 1 && this.#last().revisions.length === 0;
  }

  put(revision: Revision): void {
    if (!isAfter(revision, this.modified))
      throw new Error(
        `put at ${revision.main}.${revision.sub}, which is not after the key's last revision`,
      );
    const generation = this.#last();
    generation.created ??= revision;
    generation.revisions.push(revision);
    generation.version += 1;
    this.modified = revision;
  }

  /**
   * Records a deletion, which ends the current generation. Returns false if the key does not exist.
   */
  tombstone(revision: Revision): boolean {
    if (this.#last().revisions.length === 0) return false;
    this.put(revision);
    this.generations.push(newGeneration());
    return true;
  }

  /**
   * Returns the key's state at revision `atRev`, or undefined if the key did not exist then or that
   * revision was compacted.
   */
  get(atRev: number): KeyState | undefined {
    const generation = this.#findGeneration(atRev);
    if (generation?.created === undefined) return undefined;
    const { revisions, created, version } = generation;
    const n = lastUpTo(revisions, atRev);
    const modified = revisions[n];
    // Count back from the latest version, because compaction may have removed the generation's
    // first revisions.
    return modified && { modified, created, version: version - (revisions.length - 1 - n) };
  }

  /**
   * Returns the revisions from `rev` on. If several have the same main revision, it returns only
   * the last, because no client could read the others.
   */
  since(rev: number): Revision[] {
    const all = this.generations
      .flatMap(({ revisions }) => revisions)
      .filter(({ main }) => main >= rev);
    return all.filter(({ main }, i) => all[i + 1]?.main !== main);
  }

  /**
   * Removes the revisions that are not needed to read at `atRev` or later. If a revision at or
   * before `atRev` is kept, it is added to `available`. A tombstone at exactly `atRev` is kept, as
   * in etcd since 3.5.16. Before that, a watch from `atRev` missed the deletion.
   */
  compact(atRev: number, available: Set<Revision>): void {
    // The generation that contains atRev, or the first that began after it.
    const index = this.generations.findIndex(
      ({ revisions }, i) =>
        i === this.generations.length - 1 || revisions[revisions.length - 1]!.main >= atRev,
    );
    this.generations = this.generations.slice(index);
    const generation = this.generations[0]!;
    const n = lastUpTo(generation.revisions, atRev);
    if (n === -1) return;
    available.add(generation.revisions[n]!);
    generation.revisions = generation.revisions.slice(n);
  }

  /** Stage 3. Returns the generation that contains `atRev`, or undefined if the key did not exist then. */
  #findGeneration(atRev: number): Generation | undefined {
    for (let i = this.generations.length - 1; i >= 0; i--) {
      const generation = this.generations[i]!;
      const { revisions } = generation;
      if (revisions.length === 0) continue;
      if (i < this.generations.length - 1 && revisions[revisions.length - 1]!.main <= atRev)
        return undefined;
      if (revisions[0]!.main <= atRev) return generation;
    }
    return undefined;
  }

  #last(): Generation {
    return this.generations[this.generations.length - 1]!;
  }
}

function newGeneration(): Generation {
  return { created: undefined, version: 0, revisions: [] };
}

/** The index of the last revision that is not after `atRev`; -1 if there is none. */
function lastUpTo(revisions: readonly Revision[], atRev: number): number {
  let n = revisions.length - 1;
  while (n >= 0 && revisions[n]!.main > atRev) n -= 1;
  return n;
}
