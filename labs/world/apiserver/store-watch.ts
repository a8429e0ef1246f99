import type { KubernetesObject, Status, Watch, WatchEvent } from "@reconcile/api";
import type { Change, ObjectStore } from "./object-store";
import { selectAll } from "./selection";

export interface WatchRequest<T> {
  /** The revision from which on changes are told. */
  readonly after: number;
  readonly selected: (object: T) => boolean;
  /** Makes an empty object of the kind, for bookmarks; undefined: none are wanted. */
  readonly newBookmark: (() => T) | undefined;
  /** Begins with an ADDED for each object there is. */
  readonly initialEvents: boolean;
  /** And says by a bookmark where these end. */
  readonly marksInitialEvents: boolean;
}

/** The changes below a prefix as events. To a watcher with a selector an object that comes to be selected is ADDED, and one that ceases to be is DELETED. */
export class StoreWatch<T extends KubernetesObject> implements Watch<T> {
  readonly #store: ObjectStore;
  readonly #prefix: string;
  readonly #request: WatchRequest<T>;
  readonly #onEnd: () => void;
  readonly #events: WatchEvent<T>[] = [];
  #told: number;
  #ended = false;
  #wake: (() => void) | undefined;

  constructor(store: ObjectStore, prefix: string, request: WatchRequest<T>, onEnd: () => void) {
    this.#store = store;
    this.#prefix = prefix;
    this.#request = request;
    this.#onEnd = onEnd;
    this.#told = request.after;
  }

  /** What there is, if that is wanted, and what has happened since. */
  begin(revision: number): void {
    const { initialEvents, marksInitialEvents, selected } = this.#request;
    if (initialEvents) {
      for (const { value } of this.#store.range(this.#prefix, revision)) {
        const object = JSON.parse(value) as T;
        if (selected(object)) this.#send({ type: "ADDED", object });
      }
      this.#told = revision;
      if (marksInitialEvents) this.bookmark(revision, { "k8s.io/initial-events-end": "true" });
    }
    this.tell(revision);
  }

  /** What has happened up to a revision. */
  tell(revision: number): void {
    for (const change of this.#store.changes(this.#prefix, this.#told, revision)) {
      const event = this.#eventOf(change);
      if (event !== undefined) this.#send(event);
    }
    this.#told = Math.max(this.#told, revision);
  }

  bookmark(revision: number, annotations?: { [key: string]: string }): void {
    const object = this.#request.newBookmark?.();
    if (object === undefined) return;
    // The watcher may know more already than this server does.
    const resourceVersion = String(Math.max(revision, this.#told));
    object.metadata = { resourceVersion, ...(annotations && { annotations }) };
    this.#send({ type: "BOOKMARK", object });
  }

  fail(status: Status): void {
    this.#send({ type: "ERROR", object: status });
    this.end();
  }

  /** What was told can still be read. */
  end(): void {
    this.#ended = true;
    this.#onEnd();
    this.#wake?.();
  }

  async next(): Promise<WatchEvent<T> | undefined> {
    while (this.#events.length === 0) {
      if (this.#ended) return undefined;
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
    return this.#events.shift();
  }

  stop(): void {
    this.#events.length = 0;
    this.end();
  }

  #eventOf({ revision, value, before }: Change): WatchEvent<T> | undefined {
    const { selected } = this.#request;
    const now = value === undefined ? undefined : (JSON.parse(value) as T);
    const was =
      before !== undefined && (selected === selectAll || selected(JSON.parse(before) as T));
    if (now !== undefined && selected(now))
      return { type: was ? "MODIFIED" : "ADDED", object: now };
    if (!was) return undefined;
    // The object's last known state, with the version of the deletion.
    const old = JSON.parse(before) as T;
    const metadata = { ...old.metadata, resourceVersion: String(revision) };
    return { type: "DELETED", object: { ...old, metadata } };
  }

  #send(event: WatchEvent<T>): void {
    if (this.#ended) return;
    this.#events.push(event);
    this.#wake?.();
  }
}
