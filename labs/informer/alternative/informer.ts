import {
  metaNamespaceKeyFunc,
  type Clock,
  type Indexer,
  type Indexers,
  type KubernetesObject,
  type ListerWatcher,
  type Log,
  type Random,
  type ResourceEventHandler,
  type ResourceEventHandlerRegistration,
  type SharedInformer,
} from "@reconcile/api";
import { Controller } from "./controller";
import { DeltaFIFO } from "./delta_fifo";
import { Cache } from "./indexer";
import { processDeltas } from "./process_deltas";
import { ProcessorListener, type Notification } from "./processor_listener";
import { Reflector } from "./reflector";

export interface InformerOptions<T extends KubernetesObject> {
  readonly listerWatcher: ListerWatcher<T>;
  readonly clock: Clock;
  readonly random: Random;
  readonly log?: Pick<Log, "info" | "warn"> | undefined;
  readonly indexers?: Indexers<T>;
  readonly beforePop?: (() => Promise<void>) | undefined;
}

export class Informer<T extends KubernetesObject> implements SharedInformer<T> {
  readonly #store: Cache<T>;
  readonly #loops: Controller<T>;
  readonly #subscribers = new Set<ProcessorListener<T>>();
  #stopped = false;

  constructor({ indexers, beforePop, ...rest }: InformerOptions<T>) {
    this.#store = new Cache<T>(metaNamespaceKeyFunc, indexers);
    const queue = new DeltaFIFO<T>({ keyFunc: metaNamespaceKeyFunc, knownObjects: this.#store });
    const publish = (notification: Notification<T>): void =>
      this.#subscribers.forEach((listener) => listener.add(notification));
    const fanOut: ResourceEventHandler<T> = {
      onAdd: (newObj, isInInitialList) => publish({ type: "add", newObj, isInInitialList }),
      onUpdate: (oldObj, newObj) => publish({ type: "update", oldObj, newObj }),
      onDelete: (oldObj) => publish({ type: "delete", oldObj }),
    };
    this.#loops = new Controller<T>({
      queue,
      reflector: new Reflector<T>({ ...rest, store: queue }),
      process: (deltas, initial) => processDeltas(fanOut, this.#store, deltas, initial),
      beforePop,
    });
  }

  addEventHandler(handler: ResourceEventHandler<T>): ResourceEventHandlerRegistration {
    if (this.#stopped) throw new Error("cannot add a handler: the informer has stopped");
    const listener = new ProcessorListener(handler, () => this.hasSynced());
    this.#subscribers.add(listener);
    return { hasSynced: () => listener.hasSynced() };
  }

  getIndexer(): Indexer<T> {
    return this.#store;
  }

  async run(): Promise<void> {
    await Promise.all([...this.#subscribers, this.#loops].map((part) => part.run()));
  }

  stop(): void {
    this.#stopped = true;
    for (const part of [...this.#subscribers, this.#loops]) part.stop();
  }

  hasSynced(): boolean {
    return this.#loops.hasSynced();
  }

  lastSyncResourceVersion(): string {
    return this.#loops.lastSyncResourceVersion();
  }
}
