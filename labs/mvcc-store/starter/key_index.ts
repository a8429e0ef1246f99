import { isAfter, type Revision } from "./backend";

/**
 * One lifetime of a key, from creation to deletion. After a deletion, the key's last generation is
 * an empty one, ready for the next put.
 */
export interface Generation {
  /** The revision of the first put; undefined while the generation is empty. */
  created: Revision | undefined;
  /**
   * How many revisions the generation has had, including those that were
   * compacted.
   */
  version: number;
  /**
   * The revisions that are kept, in order. If the generation has ended, the
   * last one is the tombstone.
   */
  revisions: Revision[];
}

/** The state of a key at some revision. */
export interface KeyState {
  /** The revision of the last put. The backend stores the value under it. */
  readonly modified: Revision;
  readonly created: Revision;
  readonly version: number;
}

/** The index of one key: its revisions, but not its values. */
export class KeyIndex {
  /** The key's most recent revision. */
  modified: Revision = { main: 0, sub: 0 };
  /** Oldest first. There is always at least one generation. */
  generations: Generation[] = [newGeneration()];

  /** True if the key has no revisions left, so it can be removed from the store's index. */
  get isEmpty(): boolean {
    return this.generations.length === 1 && this.#last().revisions.length === 0;
  }

  /** Adds a revision to the last generation. */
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

  /** Stage 3. Records a deletion, which ends the generation. Returns false if the key does not exist. */
  tombstone(revision: Revision): boolean {
    throw new Error("not written yet: KeyIndex.tombstone");
  }

  /**
   * Stage 2. Returns the state of the key at `atRev`, or undefined if it did not exist then or that
   * revision was compacted. So far it always returns the latest state.
   */
  get(atRev: number): KeyState | undefined {
    const { revisions, created, version } = this.#last();
    if (created === undefined) return undefined;
    return { modified: revisions.at(-1)!, created, version };
  }

  /**
   * Stage 9. Removes everything that is not needed to read at `atRev` or later. Adds the newest
   * revision at or before `atRev` to `available`, if it is still needed.
   */
  compact(atRev: number, available: Set<Revision>): void {
    throw new Error("not written yet: KeyIndex.compact");
  }

  /**
   * Given. Returns the revisions from `rev` on. Of those that share a main revision, it returns
   * only the last, because clients never see the others.
   */
  since(rev: number): Revision[] {
    const all = this.generations
      .flatMap(({ revisions }) => revisions)
      .filter(({ main }) => main >= rev);
    return all.filter(({ main }, i) => all[i + 1]?.main !== main);
  }

  #last(): Generation {
    return this.generations[this.generations.length - 1]!;
  }
}

function newGeneration(): Generation {
  return { created: undefined, version: 0, revisions: [] };
}
