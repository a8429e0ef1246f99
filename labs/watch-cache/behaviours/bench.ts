/** A cacher on a storage in memory: no network, so a test decides exactly what the cacher sees and when. */
import type { Simulation } from "@/lib/sim";
import { newNotFound } from "@reconcile/api";
import type {
  List,
  ListOptions,
  Pod,
  Storage,
  UpdateFunc,
  Watch,
  WatchEvent,
} from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import type { CacherConfig } from "../solution/cacher";
import { metadataFields, selectionOf } from "../solution/selection";
import { observeJson } from "../observe";
import { keyOf, nameOf, pod, pods, prefix, show, versionOf, type PodFields } from "./pods";
import { Reader, refusal, type Subject } from "./scene";
import type { Context } from "./student";

/** A request that the storage has received. */
interface Request {
  readonly method: keyof Storage<Pod>;
  readonly args: readonly unknown[];
  readonly at: number;
}

interface Change {
  readonly type: "ADDED" | "MODIFIED" | "DELETED";
  readonly object: Pod;
}

/** The next result of a watch on the storage: an event, its end, or an error with which `next()` rejects. */
export type Delivery = WatchEvent<Pod> | undefined | Error;

export class MemoryStorage implements Storage<Pod> {
  readonly requests: Request[] = [];
  /** The next list is answered only after this promise has resolved, with the state at the time of the request. */
  nextListWaitsFor: Promise<void> | undefined;
  #version = 1;
  readonly #now: () => number;
  readonly #objects = new Map<string, Pod>();
  readonly #history: Change[] = [];
  #queue: Delivery[] = [];
  #wake: (() => void) | undefined;

  constructor(now: () => number) {
    this.#now = now;
  }

  /** Writes a pod with the next version, beginning with 2. */
  write(name: string, fields: PodFields = {}): void {
    const key = keyOf(name, fields.namespace);
    this.#change(this.#objects.has(key) ? "MODIFIED" : "ADDED", key, pod(name, 0, fields));
  }

  /** Other resources have changed: the storage is at this version now, and says so. */
  bookmark(version: number): void {
    this.#version = version;
    this.deliver({ type: "BOOKMARK", object: pod("", version) });
  }

  /** Passes something to the watch that was opened last. */
  deliver(delivery: Delivery): void {
    this.#queue.push(delivery);
    this.#wake?.();
  }

  async create(key: string, object: Pod): Promise<Pod> {
    this.#record("create", key, object);
    this.write(nameOf(object));
    return this.#objects.get(key)!;
  }

  async get(key: string, options?: object): Promise<Pod> {
    this.#record("get", key, options);
    return this.#read(key);
  }

  async guaranteedUpdate(key: string, update: UpdateFunc<Pod>, options?: object): Promise<Pod> {
    this.#record("guaranteedUpdate", key, update, options);
    return this.#change("MODIFIED", key, await update(this.#read(key)));
  }

  async delete(key: string, options?: object): Promise<Pod> {
    this.#record("delete", key, options);
    return this.#change("DELETED", key, this.#read(key));
  }

  async getList(below: string, options: ListOptions): Promise<List<Pod>> {
    this.#record("getList", below, options);
    const items = [...this.#objects.keys()]
      .filter((key) => key.startsWith(below))
      .sort()
      .map((key) => this.#objects.get(key)!)
      .filter(selectionOf(options, metadataFields));
    const list = { metadata: { resourceVersion: String(this.#version) }, items };
    const delay = this.nextListWaitsFor;
    this.nextListWaitsFor = undefined;
    await delay;
    return list;
  }

  async watch(below: string, options: ListOptions): Promise<Watch<Pod>> {
    this.#record("watch", below, options);
    const from = Number(options.resourceVersion ?? 0);
    const queue: Delivery[] = this.#history.filter(({ object }) => versionOf(object) > from);
    this.#queue = queue;
    let stopped = false;
    let wake: (() => void) | undefined;
    this.#wake = () => wake?.();
    return {
      async next() {
        while (queue.length === 0 && !stopped)
          await new Promise<void>((resolve) => (wake = resolve));
        const delivery = stopped ? undefined : queue.shift();
        if (delivery instanceof Error) throw delivery;
        return delivery;
      },
      stop() {
        stopped = true;
        wake?.();
      },
    };
  }

  #read(key: string): Pod {
    const object = this.#objects.get(key);
    if (object === undefined) throw newNotFound(pods, key.slice(key.lastIndexOf("/") + 1));
    return object;
  }

  #change(type: Change["type"], key: string, changed: Pod): Pod {
    const resourceVersion = String(++this.#version);
    const object = { ...changed, metadata: { ...changed.metadata, resourceVersion } };
    if (type === "DELETED") this.#objects.delete(key);
    else this.#objects.set(key, object);
    this.#history.push({ type, object });
    this.deliver({ type, object });
    return object;
  }

  #record(method: Request["method"], ...args: unknown[]): void {
    this.requests.push({ method, args, at: this.#now() });
  }
}

export interface BenchOptions {
  readonly config?: Partial<CacherConfig<Pod>>;
  /** Called before the cacher starts. May return what the cacher gets in place of the storage. */
  readonly prepare?: (storage: MemoryStorage) => MemoryStorage | void;
}

export class Bench {
  readonly sim: Simulation;
  readonly storage: MemoryStorage;
  readonly cacher: Subject;
  readonly #observe: () => void;

  constructor(t: Context, { config, prepare }: BenchOptions) {
    const sim = (this.sim = t.sim());
    this.storage = new MemoryStorage(() => sim.now);
    this.storage.write("web");
    const storage = prepare?.(this.storage) ?? this.storage;
    const host = sim.spawn(
      "apiserver",
      ({ clock }) => ({
        start() {},
        cacher: new t.student.cacher.Cacher<Pod>(storage, {
          clock,
          resourcePrefix: prefix,
          groupResource: pods,
          ...config,
        }),
      }),
      { observe: ({ cacher }) => observeJson(cacher) },
    );
    this.cacher = host.component!.cacher;
    this.#observe = () => host.observe();
    this.cacher.run().catch((error: unknown) => sim.reportUnhandled(error));
  }

  /** Starts a cacher on a storage that has default/web@2, and lets it list. */
  static async start(t: Context, options: BenchOptions = {}): Promise<Bench> {
    const bench = new Bench(t, options);
    await bench.sim.advance(0);
    return bench;
  }

  /** The result of a call in words, if it comes without any time passing. */
  async answer<R>(call: Promise<R>, shown: (result: R) => string): Promise<string> {
    let answer = "no answer";
    call.then(
      (result) => (answer = shown(result)),
      (error: unknown) => (answer = refusal(error)),
    );
    await this.sim.advance(0);
    return answer;
  }

  list(options: ListOptions, below = prefix): Promise<string> {
    this.sim.note(`list ${JSON.stringify(options)}`);
    return this.answer(
      this.cacher.getList(below, options),
      ({ items, metadata }) =>
        `[${items.map(show).join(", ")}] as of ${metadata?.resourceVersion ?? "?"}`,
    );
  }

  /** Opens a watch and reads it, unless `idle`. */
  async watch(options: ListOptions, { below = prefix, idle = false } = {}): Promise<Reader> {
    this.sim.note(`watch ${JSON.stringify(options)}`);
    const reader = new Reader("reader", () => this.sim.now, this.#observe);
    this.cacher.watch(below, frozen(options)).then(
      (watch) => reader.open(watch, idle),
      (error: unknown) => reader.refused(error),
    );
    await this.sim.advance(0);
    return reader;
  }
}
