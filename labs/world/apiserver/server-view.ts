import {
  newResourceExpired,
  newTimeoutError,
  StatusError,
  type KubernetesObject,
  type Status,
  type Watch,
} from "@reconcile/api";
import type { Follower, ObjectStore } from "./object-store";
import { StoreWatch, type WatchRequest } from "./store-watch";

/** How one life of an API server sees the store: how far it has come, and who watches through it. */
export class ServerView implements Follower {
  readonly store: ObjectStore;
  readonly #watches = new Set<StoreWatch<never>>();
  #heldAt: number | undefined;

  /** @param name of the server: its next life takes the place of this one */
  constructor(store: ObjectStore, name = "apiserver") {
    this.store = store;
    store.follow(name, this);
  }

  /** The newest that the server has heard of. */
  get revision(): number {
    return this.#heldAt ?? this.store.revision;
  }

  /** Keeps the server's cache at a revision: it is told of nothing newer, and watches bring nothing newer. With undefined it catches up. */
  holdAt(revision: number | undefined): void {
    this.#heldAt = revision;
    this.tell();
  }

  /** What the cache shows to somebody who has seen this revision already. Rejects what is still to come. */
  revisionFor(seen: number): number {
    if (seen <= this.revision) return this.revision;
    const { status } = newTimeoutError(
      `Too large resource version: ${seen}, current: ${this.revision}`,
      1,
    );
    const cause = { reason: "ResourceVersionTooLarge", message: "Too large resource version" };
    throw new StatusError({ ...status, details: { ...status.details, causes: [cause] } });
  }

  watch<T extends KubernetesObject>(prefix: string, request: WatchRequest<T>): Watch<T> {
    const watch = new StoreWatch<T>(this.store, prefix, request, () =>
      this.#watches.delete(watch as unknown as StoreWatch<never>),
    );
    if (request.after > 0 && request.after < this.store.compacted) {
      watch.fail(
        newResourceExpired(`too old resource version: ${request.after} (${this.store.compacted})`)
          .status,
      );
    } else {
      this.#watches.add(watch as unknown as StoreWatch<never>);
      watch.begin(this.revision);
    }
    return watch;
  }

  /** So many watches are open. */
  get watches(): number {
    return this.#watches.size;
  }

  /** Closes every watch, as a server does after some minutes. */
  endWatches(): void {
    for (const watch of this.#watches) watch.end();
  }

  /** Sends every watch an ERROR, and closes it. */
  failWatches(status: Status): void {
    for (const watch of this.#watches) watch.fail(status);
  }

  /** Tells every watch that wants to know how far the server has come. */
  bookmark(): void {
    for (const watch of this.#watches) watch.bookmark(this.revision);
  }

  tell(): void {
    for (const watch of this.#watches) watch.tell(this.revision);
  }
}
