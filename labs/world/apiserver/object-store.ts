import type { KubernetesObject } from "@reconcile/api";

/** One write. Objects are kept as JSON, so that nobody can change what is stored by changing what was read. */
export interface Change {
  readonly revision: number;
  readonly key: string;
  /** Undefined: deleted. */
  readonly value: string | undefined;
  /** What was there before; undefined: nothing. */
  readonly before: string | undefined;
}

/** One version of an object. */
export class Stored {
  readonly key: string;
  /** The object as JSON. */
  readonly value: string;
  #object: KubernetesObject | undefined;

  constructor(key: string, value: string) {
    this.key = key;
    this.value = value;
  }

  /** The object, parsed on first use. All readers share it, so do not change it. */
  get object(): KubernetesObject {
    return (this.#object ??= JSON.parse(this.value) as KubernetesObject);
  }
}

/** A server's cache of the store. */
export interface Follower {
  /** How far it has come: history from there on is kept for it. */
  readonly revision: number;
  /** Called after each write. */
  tell(): void;
}

/**
 * What etcd keeps for API servers: the newest objects by key, and all changes that have not been compacted. Made outside of any process, so it
 * survives every crash. Revisions count the writes, of whatever resource.
 */
export class ObjectStore {
  #revision: number;
  #compacted = 0;
  #changes: Change[] = [];
  readonly #values = new Map<string, Stored>();
  /** The same entries as {@link #values}, sorted by key. */
  readonly #sorted: Stored[] = [];
  /** The results of {@link objects}, by prefix. A write below a prefix removes its list. */
  readonly #lists = new Map<string, readonly KubernetesObject[]>();
  readonly #followers = new Map<string, Follower>();

  /** @param revision where it begins to count: the first write gets the next one */
  constructor(revision = 1) {
    this.#revision = revision;
  }

  get revision(): number {
    return this.#revision;
  }

  /** Nobody can read anything as of an older revision than this. */
  get compacted(): number {
    return this.#compacted;
  }

  get(key: string): string | undefined {
    return this.#values.get(key)?.value;
  }

  entry(key: string): Stored | undefined {
    return this.#values.get(key);
  }

  /** The objects below a prefix, sorted by key. All readers share them, so do not change them. */
  objects(prefix: string): readonly KubernetesObject[] {
    let objects = this.#lists.get(prefix);
    if (objects === undefined) {
      objects = this.range(prefix).map((stored) => stored.object);
      this.#lists.set(prefix, objects);
    }
    return objects;
  }

  /** Writes, or deletes with undefined. Returns the revision. The object carries it as its `resourceVersion`, a deleted one that of its deletion. */
  put(key: string, object: KubernetesObject | undefined): number {
    const revision = ++this.#revision;
    const before = this.get(key);
    const value =
      object === undefined
        ? undefined
        : JSON.stringify({
            ...object,
            metadata: { ...object.metadata, resourceVersion: String(revision) },
          });
    const replaced = before === undefined ? 0 : 1;
    if (value === undefined) {
      this.#values.delete(key);
      this.#sorted.splice(this.#indexOf(key), replaced);
    } else {
      const stored = new Stored(key, value);
      this.#values.set(key, stored);
      this.#sorted.splice(this.#indexOf(key), replaced, stored);
    }
    for (const prefix of this.#lists.keys()) if (key.startsWith(prefix)) this.#lists.delete(prefix);
    this.#changes.push({ revision, key, value, before });
    for (const follower of this.#followers.values()) follower.tell();
    return revision;
  }

  /** What there was below a prefix as of a revision, sorted by key. */
  range(prefix: string, revision = this.#revision): Stored[] {
    const sorted = this.#sorted;
    const first = this.#indexOf(prefix);
    let end = first;
    while (sorted[end]?.key.startsWith(prefix)) end++;
    const newest = sorted.slice(first, end);
    if (revision >= this.#revision) return newest;

    const found = new Map(newest.map(({ key, value }) => [key, value]));
    for (let i = this.#changes.length - 1; i >= 0; i--) {
      const { revision: when, key, before } = this.#changes[i] as Change;
      if (when <= revision) break;
      if (!key.startsWith(prefix)) continue;
      if (before === undefined) found.delete(key);
      else found.set(key, before);
    }
    return [...found]
      .map(([key, value]) => new Stored(key, value))
      .sort((a, b) => (a.key < b.key ? -1 : 1));
  }

  /** What happened below a prefix after one revision, up to another. */
  changes(prefix: string, after: number, upTo = this.#revision): Change[] {
    // From the end: a watcher asks for the last few of many.
    const all = this.#changes;
    let at = all.length;
    while (at > 0 && (all[at - 1] as Change).revision > after) at--;
    const found: Change[] = [];
    for (; at < all.length; at++) {
      const change = all[at] as Change;
      if (change.revision <= upTo && change.key.startsWith(prefix)) found.push(change);
    }
    return found;
  }

  /** Forgets the history before a revision: who reads or watches from there gets 410 Expired. */
  compact(revision = this.#revision): void {
    if (revision <= this.#compacted) return;
    this.#compacted = Math.min(revision, this.#revision);
    const needed = [...this.#followers.values()].map((follower) => follower.revision);
    const forgotten = Math.min(this.#compacted, ...needed);
    this.#changes = this.#changes.filter(({ revision: when }) => when > forgotten);
  }

  /** A follower of the same name takes the place of the one before: the next life of a process. */
  follow(name: string, follower: Follower): void {
    this.#followers.set(name, follower);
  }

  /** The position of a key in {@link #sorted}, or where it would be inserted. */
  #indexOf(key: string): number {
    const sorted = this.#sorted;
    let low = 0;
    let high = sorted.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((sorted[middle] as Stored).key < key) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
