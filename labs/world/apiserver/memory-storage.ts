import {
  deepEqual,
  newAlreadyExists,
  newBadRequest,
  newConflict,
  newNotFound,
  newResourceExpired,
  optimisticLockErrorMsg,
  StatusError,
} from "@reconcile/api";
import type {
  KubernetesObject,
  List,
  ListOptions,
  Preconditions,
  Storage,
  StorageGetOptions,
  StorageUpdateOptions,
  UpdateFunc,
  Watch,
} from "@reconcile/api";
import { selectionOf } from "./selection";
import type { ServerView } from "./server-view";
import type { StoredResource } from "./strategy";

/** Objects of one resource in an {@link ObjectStore}, as one API server sees them. */
export class MemoryStorage<T extends KubernetesObject> implements Storage<T> {
  readonly #view: ServerView;
  readonly #resource: Omit<StoredResource<T>, "resourcePrefix">;

  constructor(view: ServerView, resource: Omit<StoredResource<T>, "resourcePrefix">) {
    this.#view = view;
    this.#resource = resource;
  }

  async create(key: string, object: T): Promise<T> {
    const { store } = this.#view;
    const there = store.get(key);
    if (there !== undefined) {
      const { status } = newAlreadyExists(this.#resource.groupResource, nameIn(key));
      const leaving = parse<T>(there).metadata?.deletionTimestamp !== undefined;
      throw new StatusError(
        leaving ? { ...status, message: `object is being deleted: ${status.message}` } : status,
      );
    }
    store.put(key, object);
    return this.#read(key);
  }

  async get(key: string, { resourceVersion = "" }: StorageGetOptions = {}): Promise<T> {
    this.#view.revisionFor(versionOf(resourceVersion));
    return this.#read(key);
  }

  async getList(prefix: string, options: ListOptions): Promise<List<T>> {
    const { store } = this.#view;
    const selected = this.#selection(options);
    const token = options.continue ? readToken(options.continue) : undefined;
    const revision = token?.revision ?? this.#listRevision(options);
    if (token !== undefined) this.#mustBeKept(revision, expiredContinue);
    const found = store
      .range(prefix, revision)
      .filter(({ key }) => token === undefined || key > token.after)
      .map(({ key, value }) => ({ key, object: parse<T>(value) }))
      .filter(({ object }) => selected(object));
    // Who takes whatever is at hand gets it from the cache, which knows no pages.
    const page =
      options.limit && options.resourceVersion !== "0" ? found.slice(0, options.limit) : found;
    const left = found.length - page.length;
    return {
      metadata: {
        resourceVersion: String(revision),
        ...(left > 0 && {
          continue: JSON.stringify({ revision, after: page.at(-1)?.key }),
          // Not told where a selector leaves some out.
          ...(!options.labelSelector && !options.fieldSelector && { remainingItemCount: left }),
        }),
      },
      items: page.map(({ object }) => object),
    };
  }

  async watch(prefix: string, options: ListOptions): Promise<Watch<T>> {
    return this.#view.watch(prefix, {
      after: versionOf(options.resourceVersion ?? ""),
      selected: this.#selection(options),
      newBookmark: options.allowWatchBookmarks ? this.#resource.newFunc : undefined,
      // Without a version a watch begins with what there is, too, but says nothing of where that ends.
      initialEvents: options.sendInitialEvents ?? !Number(options.resourceVersion),
      marksInitialEvents: options.sendInitialEvents ?? false,
    });
  }

  async guaranteedUpdate(
    key: string,
    update: UpdateFunc<T>,
    { preconditions }: StorageUpdateOptions = {},
  ): Promise<T> {
    const { store } = this.#view;
    for (;;) {
      const text = store.get(key);
      const current = this.#read(key);
      this.#mustHold(key, current, preconditions);
      const resourceVersion = current.metadata?.resourceVersion;
      const changed = await update(current);
      // Somebody else was faster, while `update` waited for something.
      if (store.get(key) !== text) continue;
      // Skip a write that changes nothing, so the version stays the same.
      const next = { ...changed, metadata: { ...changed.metadata, resourceVersion } };
      if (!deepEqual(next, this.#read(key))) store.put(key, next);
      return this.#read(key);
    }
  }

  async delete(key: string, { preconditions }: StorageUpdateOptions = {}): Promise<T> {
    const { store } = this.#view;
    const stored = this.#read(key);
    this.#mustHold(key, stored, preconditions);
    const revision = store.put(key, undefined);
    return { ...stored, metadata: { ...stored.metadata, resourceVersion: String(revision) } };
  }

  #selection(options: ListOptions): (object: T) => boolean {
    try {
      return selectionOf(options, this.#resource.fieldsOf);
    } catch (error) {
      throw newBadRequest((error as Error).message);
    }
  }

  #read(key: string): T {
    const value = this.#view.store.get(key);
    if (value === undefined) throw newNotFound(this.#resource.groupResource, nameIn(key));
    return parse<T>(value);
  }

  /** The revision that a list shows: the cache's, unless the newest or an exact one is asked for. */
  #listRevision({ resourceVersion = "", resourceVersionMatch }: ListOptions): number {
    const wanted = versionOf(resourceVersion);
    const { store } = this.#view;
    if (resourceVersion === "") return store.revision;
    if (resourceVersionMatch !== "Exact" || wanted > store.revision)
      return this.#view.revisionFor(wanted);
    this.#mustBeKept(wanted, expiredList);
    return wanted;
  }

  #mustBeKept(revision: number, otherwise: string): void {
    if (revision < this.#view.store.compacted) throw newResourceExpired(otherwise);
  }

  #mustHold(
    key: string,
    { metadata: { uid, resourceVersion } = {} }: T,
    wanted: Preconditions = {},
  ): void {
    const conflict = (why: string) => newConflict(this.#resource.groupResource, nameIn(key), why);
    if (wanted.uid !== undefined && wanted.uid !== uid)
      throw conflict(
        `Precondition failed: UID in precondition: ${wanted.uid}, UID in object meta: ${uid ?? ""}`,
      );
    if (wanted.resourceVersion !== undefined && wanted.resourceVersion !== resourceVersion)
      throw conflict(optimisticLockErrorMsg);
  }
}

const expiredList = "The resourceVersion for the provided list is too old.";
const expiredContinue =
  "The provided continue parameter is too old to display a consistent list result. You must start a new list without the continue parameter.";

const parse = <T>(value: string): T => JSON.parse(value) as T;

const nameIn = (key: string): string => key.slice(key.lastIndexOf("/") + 1);

/** The number behind a `resourceVersion`; 0 for `""` and `"0"`. */
function versionOf(resourceVersion: string): number {
  if (resourceVersion === "" || /^\d+$/.test(resourceVersion)) return Number(resourceVersion);
  throw newBadRequest(`Invalid value: "${resourceVersion}": a resourceVersion is a number`);
}

/** Where a list goes on, and as of which revision. */
function readToken(token: string): { readonly revision: number; readonly after: string } {
  try {
    const { revision, after } = JSON.parse(token) as { revision: unknown; after: unknown };
    if (typeof revision === "number" && typeof after === "string") return { revision, after };
  } catch {
    // Fall through to the error below.
  }
  throw newBadRequest("continue key is not valid");
}
