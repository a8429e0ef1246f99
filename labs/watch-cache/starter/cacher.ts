import { isResourceExpired, newNotFound, newTooManyRequests, StatusError } from "@reconcile/api";
import type {
  GroupResource,
  KubernetesObject,
  List,
  ListOptions,
  Log,
  Storage,
  StorageGetOptions,
  StorageUpdateOptions,
  UpdateFunc,
  Watch,
  WatchEvent,
} from "@reconcile/api";
import { BookmarkTimer } from "./bookmarks";
import { CacheWatcher, toWatchEvent } from "./cache_watcher";
import { Dispatcher } from "./dispatcher";
import { versionOf } from "./etcd3_storage";
import { shouldDelegateList } from "./list_policy";
import { metadataFields, selectionOf, type FieldsOf } from "./selection";
import { WatchCache, type WatchCacheConfig } from "./watch_cache";

export interface CacherConfig<T extends KubernetesObject> extends Omit<
  WatchCacheConfig<T>,
  "keyFunc"
> {
  /** The prefix of all keys, such as `/registry/pods/`. */
  readonly resourcePrefix: string;
  readonly groupResource: GroupResource;
  /** Creates an empty object of the resource's kind, for bookmarks. */
  readonly newFunc?: () => T;
  readonly fieldsOf?: FieldsOf<T>;
  readonly log?: Pick<Log, "warn">;
  /** The maximum number of unread events to buffer per client. Defaults to 10. */
  readonly chanSize?: number;
}

/** How long to wait before retrying after a failure, in ms. */
const retryPeriod = 1_000;

/**
 * Stages 4 to 6. Serves lists and watches from memory, and delegates everything else to the
 * storage.
 */
export class Cacher<T extends KubernetesObject> implements Storage<T> {
  // Keep these fields' names so that the trace viewer can show them.
  protected readonly watchCache: WatchCache<T>;
  protected readonly dispatcher: Dispatcher<T>;
  readonly #storage: Storage<T>;
  readonly #config: CacherConfig<T>;
  /** Whether the cache is populated and can serve reads. */
  #ready = false;

  constructor(storage: Storage<T>, config: CacherConfig<T>) {
    this.#storage = storage;
    this.#config = config;
    this.watchCache = new WatchCache<T>({
      ...config,
      keyFunc: ({ metadata }) =>
        `${config.resourcePrefix}${metadata?.namespace ? `${metadata.namespace}/` : ""}${metadata?.name ?? ""}`,
    });
    this.dispatcher = new Dispatcher<T>(config.clock);
  }

  /** Populates the cache and keeps it up to date. Retries after any failure, and never returns. */
  async run(): Promise<never> {
    throw new Error("not written yet: Cacher.run");
  }

  create(key: string, object: T): Promise<T> {
    return this.#storage.create(key, object);
  }

  async get(key: string, options: StorageGetOptions = {}): Promise<T> {
    throw new Error("not written yet: Cacher.get");
  }

  async getList(prefix: string, options: ListOptions): Promise<List<T>> {
    throw new Error("not written yet: Cacher.getList");
  }

  async watch(prefix: string, options: ListOptions): Promise<Watch<T>> {
    throw new Error("not written yet: Cacher.watch");
  }

  guaranteedUpdate(
    key: string,
    update: UpdateFunc<T>,
    options: StorageUpdateOptions = {},
  ): Promise<T> {
    throw new Error("not written yet: Cacher.guaranteedUpdate");
  }

  delete(key: string, options: StorageUpdateOptions = {}): Promise<T> {
    throw new Error("not written yet: Cacher.delete");
  }
}
