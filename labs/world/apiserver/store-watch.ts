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
  /** The unread events, as JSON: stored objects are JSON already, and most events are sent as JSON. */
  readonly #events: string[] = [];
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
      for (const stored of this.#store.range(this.#prefix, revision)) {
        if (selected === selectAll || selected(stored.object as T))
          this.#send(eventJson("ADDED", stored.value));
      }
      this.#told = revision;
      if (marksInitialEvents) this.bookmark(revision, { "k8s.io/initial-events-end": "true" });
    }
    this.tell(revision);
  }

  /** What has happened up to a revision. */
  tell(revision: number): void {
    const changes = this.#store.changes(this.#prefix, this.#told, revision);
    for (let i = 0; i < changes.length; i++) {
      const event = this.#eventOf(changes[i] as Change);
      if (event !== undefined) this.#send(event);
    }
    if (revision > this.#told) this.#told = revision;
  }

  bookmark(revision: number, annotations?: { [key: string]: string }): void {
    const object = this.#request.newBookmark?.();
    if (object === undefined) return;
    // The watcher may know more already than this server does.
    const resourceVersion = String(Math.max(revision, this.#told));
    object.metadata = { resourceVersion, ...(annotations && { annotations }) };
    this.#send(eventJson("BOOKMARK", JSON.stringify(object)));
  }

  fail(status: Status): void {
    this.#send(eventJson("ERROR", JSON.stringify(status)));
    this.end();
  }

  /** What was told can still be read. */
  end(): void {
    this.#ended = true;
    this.#onEnd();
    this.#wake?.();
  }

  next(): Promise<WatchEvent<T> | undefined> {
    return this.#next((json) => JSON.parse(json) as WatchEvent<T>);
  }

  /** Like {@link next}, but returns the event as JSON. */
  nextJson(): Promise<string | undefined> {
    return this.#next(String);
  }

  async #next<R>(decode: (json: string) => R): Promise<R | undefined> {
    while (this.#events.length === 0) {
      if (this.#ended) return undefined;
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
    return decode(this.#events.shift() as string);
  }

  stop(): void {
    this.#events.length = 0;
    this.end();
  }

  #selects(json: string): boolean {
    const { selected } = this.#request;
    return selected === selectAll || selected(JSON.parse(json) as T);
  }

  #eventOf({ revision, value, before }: Change): string | undefined {
    const was = before !== undefined && this.#selects(before);
    if (value !== undefined && this.#selects(value))
      return eventJson(was ? "MODIFIED" : "ADDED", value);
    if (!was) return undefined;
    // The object's last known state, with the version of the deletion.
    const old = JSON.parse(before) as T;
    const metadata = { ...old.metadata, resourceVersion: String(revision) };
    return eventJson("DELETED", JSON.stringify({ ...old, metadata }));
  }

  #send(event: string): void {
    if (this.#ended) return;
    this.#events.push(event);
    this.#wake?.();
  }
}

function eventJson(type: WatchEvent<KubernetesObject>["type"], object: string): string {
  return `{"type":"${type}","object":${object}}`;
}
