import type { Clock, KubernetesObject, SharedIndexInformer } from "@reconcile/api";
import type { Caller, Reconciliation } from "@/cluster/basics/client/probe";
import type { ApiTarget, Moment, Task } from "./facts";
import type { Ledger } from "./ledger";

/** How many reads a task keeps. */
const mostReads = 200;

type Cached = KubernetesObject | undefined;

/** The state of one run of a process, from its start to its crash. The process's clock identifies it. */
interface Life {
  readonly running: Set<Task>;
  /** One function for each informer, which looks up a key in its cache. */
  readonly caches: ((key: string) => Cached)[];
}

/**
 * Follows what each call of `reconcile` reads from the informers' caches, and which call a request
 * belongs to.
 *
 * The event that woke a controller is not used as evidence, because a work queue merges events.
 */
export class Tasks {
  /** The task whose code is running. It is known only until that code first waits. */
  current: Task | undefined;
  readonly #ledger: Ledger;
  readonly #lives = new WeakMap<Clock, Life>();

  constructor(ledger: Ledger) {
    this.#ledger = ledger;
  }

  begin(clock: Clock, controller: string, { time, revision }: Moment): Reconciliation {
    const task: Task = { controller, time, revision, reads: [], isPartial: false, writes: [] };
    const { running } = this.#lifeOf(clock);
    running.add(task);
    this.current = task;
    const suspend = () => {
      if (this.current === task) this.current = undefined;
    };
    return { suspend, end: () => void (suspend(), running.delete(task)) };
  }

  /** Makes an informer's cache report its reads. */
  follow(clock: Clock, informer: SharedIndexInformer<KubernetesObject>): void {
    const indexer = informer.getIndexer();
    const getByKey = indexer.getByKey.bind(indexer);
    this.#lifeOf(clock).caches.push(getByKey);
    Reflect.set(indexer, "getByKey", (key: string) => {
      const object = getByKey(key);
      if (this.current && object) {
        this.current.subject ??= Number(object.metadata?.resourceVersion);
        this.#noteReads(this.current, [object]);
      }
      return object;
    });
    for (const name of ["list", "byIndex"] as const) {
      const read = indexer[name].bind(indexer) as (...args: unknown[]) => KubernetesObject[];
      Reflect.set(indexer, name, (...args: unknown[]) => {
        const objects = read(...args);
        if (this.current) this.#noteReads(this.current, objects);
        return objects;
      });
    }
  }

  /** The version of an object in a process's cache. */
  cachedVersion(clock: Clock, target: ApiTarget): number | undefined {
    const key = target.namespace ? `${target.namespace}/${target.name}` : target.name;
    return this.#lifeOf(clock)
      .caches.map((cache) => Number(cache(key)?.metadata?.resourceVersion))
      .find((revision) => this.#ledger.version(revision)?.tracked.resource === target.resource);
  }

  /** The tasks that could be sending a request now. */
  candidates({ clock, controller }: Caller): Task[] {
    if (this.current && this.current.controller === controller) return [this.current];
    return [...this.#lifeOf(clock).running].filter((task) => task.controller === controller);
  }

  /** A controller has several workers. Returns the only one that a request can be from, if there is one. */
  choose(candidates: readonly Task[], target: ApiTarget, body = ""): Task | undefined {
    if (candidates.length <= 1) return candidates[0];
    const ledger = this.#ledger;
    const targetObject = ledger.find(target);
    const subjectOf = (task: Task) => ledger.version(task.subject)?.tracked;
    // The strongest evidence comes first. The first test that any candidate passes decides.
    const tests = [
      (task: Task) => targetObject !== undefined && subjectOf(task) === targetObject,
      (task: Task) => body.includes(subjectOf(task)?.uid ?? "\0"),
      (task: Task) => targetObject?.versions.at(-1)?.text?.includes(subjectOf(task)?.uid ?? "\0"),
      (task: Task) =>
        subjectOf(task)?.kind === "Namespace" && subjectOf(task)?.name === target.namespace,
      (task: Task) =>
        targetObject && task.reads.some((one) => ledger.version(one)?.tracked === targetObject),
    ];
    const found = tests.map((test) => candidates.filter(test)).find(({ length }) => length > 0);
    return found?.length === 1 ? found[0] : undefined;
  }

  #noteReads(task: Task, objects: readonly KubernetesObject[]): void {
    if (task.reads.length + objects.length > mostReads) task.isPartial = true;
    else for (const { metadata } of objects) task.reads.push(Number(metadata?.resourceVersion));
  }

  #lifeOf(clock: Clock): Life {
    let life = this.#lives.get(clock);
    if (!life) this.#lives.set(clock, (life = { running: new Set(), caches: [] }));
    return life;
  }
}
