import type {
  Capabilities,
  Clock,
  KubernetesObject,
  ListerWatcher,
  SharedIndexInformer,
} from "@reconcile/api";
import type { ControllerTools } from "./parts";

/** One informer for each resource, shared by all controllers of a process (client-go's SharedInformerFactory). */
export class InformerFactory {
  readonly #informers = new Map<string, SharedIndexInformer<never>>();
  readonly #listeners = new Map<
    string,
    (informer: SharedIndexInformer<KubernetesObject>) => void
  >();
  readonly #createInformer: <T extends KubernetesObject>(
    resource: string,
    listerWatcher: ListerWatcher<T>,
  ) => SharedIndexInformer<T>;

  constructor(
    { clock, random, log }: Pick<Capabilities, "clock" | "random" | "log">,
    parts: Pick<ControllerTools, "informer" | "indexers">,
  ) {
    this.#createInformer = (resource, listerWatcher) =>
      parts.informer({
        listerWatcher,
        clock,
        random,
        log: {
          info: (message, fields) => log.info(message, { resource, ...fields }),
          warn: (message, fields) => log.warn(message, { resource, ...fields }),
          state: (state) => log.state(state),
        },
        indexers: { byOwner, ...parts.indexers },
      });
  }

  /** Returns the shared informer for a resource, and creates it on first use. @param resource its key in the factory */
  for<T extends KubernetesObject>(
    resource: string,
    listerWatcher: () => ListerWatcher<T>,
  ): SharedIndexInformer<T> {
    const existing = this.#informers.get(resource);
    if (existing !== undefined) return existing as unknown as SharedIndexInformer<T>;
    const informer = this.#createInformer(resource, listerWatcher());
    this.#informers.set(resource, informer as unknown as SharedIndexInformer<never>);
    return informer;
  }

  /** For a resource that is discovered after {@link run}. Nothing else waits for a new informer's first list. */
  running(
    resource: string,
    listerWatcher: () => ListerWatcher<KubernetesObject>,
  ): SharedIndexInformer<KubernetesObject> {
    if (this.#informers.has(resource)) return this.for(resource, listerWatcher);
    const informer = this.#createInformer(resource, listerWatcher());
    this.#listeners.get(resource)?.(informer);
    void informer.run();
    return informer;
  }

  /** Lets one controller listen to the informers that {@link running} starts for a resource. */
  whenRunning(
    resource: string,
    listener: (informer: SharedIndexInformer<KubernetesObject>) => void,
  ): void {
    this.#listeners.set(resource, listener);
  }

  /** Runs all informers, and resolves when all have ended. */
  async run(): Promise<void> {
    await Promise.all([...this.#informers.values()].map((informer) => informer.run()));
  }

  /** Whether every informer has stored its first list. */
  hasSynced(): boolean {
    return [...this.#informers.values()].every((informer) => informer.hasSynced());
  }

  /** Resolves once every informer has synced. */
  async waitForSync(clock: Clock): Promise<void> {
    while (!this.hasSynced()) await clock.sleep(100);
  }
}

/** The value under which the index `byOwner` lists a namespace's objects that have no controller. */
export const orphansIn = (namespace = ""): string => `orphans/${namespace}`;

/** Objects by the uid of their controller. */
function byOwner({ metadata }: KubernetesObject): string[] {
  const owner = metadata?.ownerReferences?.find(({ controller }) => controller);
  return [owner?.uid ?? orphansIn(metadata?.namespace)];
}
