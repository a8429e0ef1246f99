import type {
  Clock,
  DynamicInterface,
  GroupVersionResource,
  Indexers,
  KubernetesObject,
  ListerWatcher,
  Log,
  Random,
  ResourceInterface,
  SharedIndexInformer,
  TypedRateLimitingInterface,
} from "@reconcile/api";

/** The argument of `start`. The tests pass a simulated one, and `reconcile run` a real one. */
export interface Environment {
  readonly namespace: string;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  readonly client: DynamicInterface;
  informer<T extends KubernetesObject>(
    listerWatcher: ListerWatcher<T>,
    indexers?: Indexers<T>,
  ): SharedIndexInformer<T>;
  workQueue(): TypedRateLimitingInterface<string>;
}

/** The argument of a test: a simulated API server and garbage collector, with the controller running. */
export interface TestCluster {
  /** The test's own client. Its requests take no time, and no faults are injected into them. */
  resource<T extends KubernetesObject>(resource: GroupVersionResource): ResourceInterface<T>;
  /** Waits until the controller has stopped writing. Throws if it never does. */
  settle(): Promise<void>;
  /** Waits for a random time of up to `ms`, so that the next step interrupts the controller's work. */
  waitUpTo(ms: number): Promise<void>;
  /** Stops the controller, runs `steps`, and starts it again with empty caches. */
  whileStopped(steps: () => Promise<unknown>): Promise<void>;
}

export type Tests = Record<string, (cluster: TestCluster) => Promise<void>>;
