import {
  isAlreadyExists,
  isNotFound,
  newAlreadyExists,
  newBadRequest,
  newConflict,
  newInternalError,
  newNotFound,
  newResourceExpired,
  newTimeoutError,
  optimisticLockErrorMsg,
} from "@reconcile/api";
import type {
  EtcdConnection,
  GroupResource,
  KeyValue,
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
import { Etcd3Watch } from "./etcd3_watch";
import { metadataFields, selectionOf, type FieldsOf } from "./selection";

/** The number of keys to read from etcd per request when a selector may filter out most of them. */
const pageOfSelected = 500;

/**
 * Stores objects in etcd as JSON, one key per object (k8s.io/apiserver/pkg/storage/etcd3/store.go).
 * Every call goes to etcd, and a failed connection becomes an internal error.
 */
export class Etcd3Storage<T extends KubernetesObject> implements Storage<T> {
  readonly #etcd: EtcdConnection;
  readonly #resource: GroupResource;
  readonly #fieldsOf: FieldsOf<T>;

  constructor(
    etcd: EtcdConnection,
    resource: GroupResource,
    fieldsOf: FieldsOf<T> = metadataFields,
  ) {
    this.#etcd = etcd;
    this.#resource = resource;
    this.#fieldsOf = fieldsOf;
  }

  async create(key: string, object: T): Promise<T> {
    const { succeeded, header } = await this.#call(
      this.#etcd.txn({
        compare: [{ key, target: "mod", result: "=", modRevision: 0 }],
        success: [{ requestPut: { key, value: encode(object) } }],
      }),
    );
    if (!succeeded) throw newAlreadyExists(this.#resource, nameIn(key));
    return versioned(object, header.revision);
  }

  async get(key: string, { resourceVersion = "" }: StorageGetOptions = {}): Promise<T> {
    const { kvs, header } = await this.#call(this.#etcd.range({ key }));
    this.#mustNotBeNewer(resourceVersion, header.revision);
    if (kvs[0] === undefined) throw newNotFound(this.#resource, nameIn(key));
    return decode<T>(kvs[0]);
  }

  async getList(prefix: string, options: ListOptions): Promise<List<T>> {
    const selected = selectionOf(options, this.#fieldsOf);
    const { limit = 0 } = options;
    const from = options.continue
      ? continueFrom(options.continue)
      : {
          start: "",
          revision:
            options.resourceVersionMatch === "Exact" ? versionOf(options.resourceVersion ?? "") : 0,
        };
    const items: T[] = [];
    let { start, revision } = from;
    for (;;) {
      const page = await this.#call(
        this.#etcd.range({
          key: prefix + start,
          rangeEnd: endOf(prefix),
          revision,
          limit:
            limit === 0
              ? 0
              : Math.max(
                  limit - items.length,
                  options.labelSelector || options.fieldSelector ? pageOfSelected : 0,
                ),
        }),
        options.continue ? expiredContinue : expiredList,
      );
      if (from.revision === 0)
        this.#mustNotBeNewer(options.resourceVersion ?? "", page.header.revision);
      // Every page is read at the revision of the first page.
      if (revision === 0) revision = page.header.revision;
      for (const [i, kv] of page.kvs.entries()) {
        start = `${kv.key.slice(prefix.length)}\0`;
        const object = decode<T>(kv);
        if (selected(object)) items.push(object);
        if (limit > 0 && items.length === limit) {
          const rest = page.count - i - 1;
          return list(
            items,
            revision,
            rest > 0 ? { continue: tokenOf(start, revision), remainingItemCount: rest } : {},
          );
        }
      }
      if (!page.more) return list(items, revision);
    }
  }

  async watch(prefix: string, options: ListOptions): Promise<Watch<T>> {
    const selected = selectionOf(options, this.#fieldsOf);
    const { resourceVersion = "" } = options;
    let initial: readonly T[] = [];
    let revision = versionOf(resourceVersion);
    if (revision === 0) {
      const now = await this.getList(prefix, { ...options, resourceVersion: "" });
      initial = now.items;
      revision = versionOf(now.metadata?.resourceVersion ?? "");
    }
    const changes = this.#etcd.watch({
      key: prefix,
      rangeEnd: endOf(prefix),
      startRevision: revision + 1,
      prevKv: true,
    });
    return new Etcd3Watch(changes, initial, selected, decode<T>);
  }

  async guaranteedUpdate(
    key: string,
    update: UpdateFunc<T>,
    { preconditions }: StorageUpdateOptions = {},
  ): Promise<T> {
    let stored = await this.#read(key);
    for (;;) {
      this.#check(key, stored, preconditions);
      const changed = await update(decode<T>(stored));
      const value = encode(changed);
      // Skip a write that changes nothing, so the version stays the same.
      if (value === stored.value) return decode<T>(stored);
      const { succeeded, header, responses } = await this.#call(
        this.#etcd.txn({
          compare: [{ key, target: "mod", result: "=", modRevision: stored.modRevision }],
          success: [{ requestPut: { key, value } }],
          failure: [{ requestRange: { key } }],
        }),
      );
      if (succeeded) return versioned(changed, header.revision);
      stored = this.#found(key, responses[0]);
    }
  }

  async delete(key: string, { preconditions }: StorageUpdateOptions = {}): Promise<T> {
    let stored = await this.#read(key);
    for (;;) {
      this.#check(key, stored, preconditions);
      const { succeeded, header, responses } = await this.#call(
        this.#etcd.txn({
          compare: [{ key, target: "mod", result: "=", modRevision: stored.modRevision }],
          success: [{ requestDeleteRange: { key } }],
          failure: [{ requestRange: { key } }],
        }),
      );
      if (succeeded) return versioned(decode<T>(stored), header.revision);
      stored = this.#found(key, responses[0]);
    }
  }

  async #read(key: string): Promise<KeyValue> {
    return this.#found(key, { responseRange: await this.#call(this.#etcd.range({ key })) });
  }

  #found(key: string, response: object | undefined): KeyValue {
    const kv = (
      response as { readonly responseRange?: { readonly kvs: readonly KeyValue[] } } | undefined
    )?.responseRange?.kvs[0];
    if (kv === undefined) throw newNotFound(this.#resource, nameIn(key));
    return kv;
  }

  #check(key: string, stored: KeyValue, { uid, resourceVersion }: Preconditions = {}): void {
    const found = decode<T>(stored).metadata;
    if (uid !== undefined && uid !== found?.uid) {
      throw newConflict(
        this.#resource,
        nameIn(key),
        `Precondition failed: UID in precondition: ${uid}, UID in object meta: ${found?.uid ?? ""}`,
      );
    }
    if (resourceVersion !== undefined && resourceVersion !== found?.resourceVersion)
      throw newConflict(this.#resource, nameIn(key), optimisticLockErrorMsg);
  }

  /**
   * Through another server, a client may have seen a version that this etcd has not reached yet.
   */
  #mustNotBeNewer(resourceVersion: string, revision: number): void {
    const wanted = versionOf(resourceVersion);
    if (wanted > revision) throw tooLargeResourceVersion(wanted, revision);
  }

  async #call<R>(answer: Promise<R>, expired = expiredList): Promise<R> {
    try {
      return await answer;
    } catch (error) {
      const { name, message } = error as Error;
      if (name === "ErrCompacted") throw newResourceExpired(expired);
      if (isNotFound(error) || isAlreadyExists(error)) throw error;
      throw newInternalError(
        name === "ConnectionError" ? `etcdserver: request timed out (${message})` : message,
      );
    }
  }
}

const expiredList = "The resourceVersion for the provided list is too old.";
const expiredContinue =
  "The provided continue parameter is too old to display a consistent list result. You must start a new list without the continue parameter.";

/**
 * The error for a version that the server has not reached yet. The client should retry in one
 * second.
 */
export function tooLargeResourceVersion(wanted: number, current: number): Error {
  const error = newTimeoutError(`Too large resource version: ${wanted}, current: ${current}`, 1);
  return Object.assign(error, {
    status: {
      ...error.status,
      details: {
        ...error.status.details,
        causes: [{ reason: "ResourceVersionTooLarge", message: "Too large resource version" }],
      },
    },
  });
}

/**
 * Parses a `resourceVersion`. Returns 0 for `""` and `"0"`, and throws BadRequest if it is not a
 * number.
 */
export function versionOf(resourceVersion: string): number {
  if (!/^[0-9]*$/.test(resourceVersion))
    throw newBadRequest(
      `Invalid value: "${resourceVersion}": strconv.ParseUint: parsing "${resourceVersion}": invalid syntax`,
    );
  return Number(resourceVersion);
}

/** Returns the end of the key range for a prefix. The prefix must end in a slash. */
function endOf(prefix: string): string {
  return `${prefix.slice(0, -1)}0`;
}

function nameIn(key: string): string {
  return key.slice(key.lastIndexOf("/") + 1);
}

/** An object's version is its etcd revision, so it is left out of the stored JSON. */
function encode(object: KubernetesObject): string {
  const { resourceVersion: _, ...metadata } = object.metadata ?? {};
  return JSON.stringify({ ...object, metadata });
}

function decode<T extends KubernetesObject>({ value, modRevision }: KeyValue): T {
  return versioned(JSON.parse(value) as T, modRevision);
}

function versioned<T extends KubernetesObject>(object: T, revision: number): T {
  return { ...object, metadata: { ...object.metadata, resourceVersion: String(revision) } };
}

function list<T>(
  items: T[],
  revision: number,
  more: { continue?: string; remainingItemCount?: number } = {},
): List<T> {
  return { metadata: { resourceVersion: String(revision), ...more }, items };
}

/** Builds an opaque continue token from the next key and the list's revision. */
function tokenOf(start: string, revision: number): string {
  return encodeURIComponent(JSON.stringify({ v: "meta.k8s.io/v1", rv: revision, start }));
}

function continueFrom(token: string): { start: string; revision: number } {
  try {
    const { rv, start } = JSON.parse(decodeURIComponent(token)) as { rv: number; start: string };
    if (Number.isSafeInteger(rv) && rv > 0 && typeof start === "string")
      return { start, revision: rv };
  } catch {
    // Fall through to the error below.
  }
  throw newBadRequest("continue key is not valid");
}
