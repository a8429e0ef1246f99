import {
  deepEqual,
  newAlreadyExists,
  newBadRequest,
  newConflict,
  newNotFound,
  newResourceExpired,
  optimisticLockErrorMsg,
  parseLabelSelector,
  StatusError,
} from "@reconcile/api";
import type {
  KubernetesObject,
  List,
  ListMeta,
  ListOptions,
  Preconditions,
  Storage,
  StorageGetOptions,
  StorageUpdateOptions,
  UpdateFunc,
  Watch,
} from "@reconcile/api";
import { memoize } from "@/labs/api/semantics/memoize";
import type { Stored } from "./object-store";
import { selectAll, selectionOf } from "./selection";
import type { ServerView } from "./server-view";
import type { StoredResource, WithSpec } from "./strategy";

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
    return this.resultOfWrite(this.#entry(key));
  }

  async get(key: string, options: StorageGetOptions = {}): Promise<T> {
    return parse<T>(this.getJson(key, options));
  }

  /** Like {@link get}, but returns the stored JSON. */
  getJson(key: string, { resourceVersion = "" }: StorageGetOptions): string {
    if (resourceVersion !== "") this.#view.revisionFor(versionOf(resourceVersion));
    return this.#entry(key).value;
  }

  async getList(prefix: string, options: ListOptions): Promise<List<T>> {
    const { metadata, page } = this.getPage(prefix, options);
    return { metadata, items: page.map(({ value }) => parse<T>(value)) };
  }

  /** Like {@link getList}, but returns the store's entries. */
  getPage(prefix: string, options: ListOptions): { metadata: ListMeta; page: Stored[] } {
    const selected = this.#selection(options);
    const token = options.continue ? readToken(options.continue) : undefined;
    const revision = token?.revision ?? this.#listRevision(options);
    if (token !== undefined) this.#mustBeKept(revision, expiredContinue);
    let found = this.#view.store.range(prefix, revision);
    if (token !== undefined) found = found.filter(({ key }) => key > token.after);
    if (selected !== selectAll) found = found.filter((stored) => selected(stored.object as T));
    // Who takes whatever is at hand gets it from the cache, which knows no pages.
    const page =
      options.limit && options.resourceVersion !== "0" ? found.slice(0, options.limit) : found;
    const left = found.length - page.length;
    const metadata: ListMeta = { resourceVersion: String(revision) };
    if (left > 0) {
      metadata.continue = JSON.stringify({ revision, after: page.at(-1)?.key });
      // Not told where a selector leaves some out.
      if (!options.labelSelector && !options.fieldSelector) metadata.remainingItemCount = left;
    }
    return { metadata, page };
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
      if (isChanged(next, this.#entry(key).object)) store.put(key, next);
      return this.resultOfWrite(this.#entry(key));
    }
  }

  async delete(key: string, { preconditions }: StorageUpdateOptions = {}): Promise<T> {
    const { store } = this.#view;
    const stored = this.resultOfWrite(this.#entry(key));
    this.#mustHold(key, stored, preconditions);
    const revision = store.put(key, undefined);
    return { ...stored, metadata: { ...stored.metadata, resourceVersion: String(revision) } };
  }

  /** The object that a write returns. It is the caller's own copy. */
  protected resultOfWrite(stored: Stored): T {
    return parse<T>(stored.value);
  }

  #selection(options: ListOptions): (object: T) => boolean {
    try {
      if (options.labelSelector && !options.fieldSelector) return byLabels(options.labelSelector);
      return selectionOf(options, this.#resource.fieldsOf);
    } catch (error) {
      throw newBadRequest((error as Error).message);
    }
  }

  #read(key: string): T {
    return parse<T>(this.#entry(key).value);
  }

  #entry(key: string): Stored {
    const stored = this.#view.store.entry(key);
    if (stored === undefined) throw newNotFound(this.#resource.groupResource, nameIn(key));
    return stored;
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
    if (wanted.uid !== undefined && wanted.uid !== uid) {
      throw conflict(
        `Precondition failed: UID in precondition: ${wanted.uid}, UID in object meta: ${uid ?? ""}`,
      );
    }
    if (wanted.resourceVersion !== undefined && wanted.resourceVersion !== resourceVersion)
      throw conflict(optimisticLockErrorMsg);
  }
}

/** The filter for a label selector. It is cached, because a controller sends the same one with every list. */
const byLabels = memoize((text) => {
  const selector = parseLabelSelector(text);
  return ({ metadata }: KubernetesObject): boolean => selector.matches(metadata?.labels ?? {});
});

const expiredList = "The resourceVersion for the provided list is too old.";
const expiredContinue =
  "The provided continue parameter is too old to display a consistent list result. You must start a new list without the continue parameter.";

/** Most updates change the status, so that is compared first. */
function isChanged(next: WithSpec, stored: WithSpec): boolean {
  return !deepEqual(next.status, stored.status) || !deepEqual(next, stored);
}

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
