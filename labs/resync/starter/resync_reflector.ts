import type { KubernetesObject } from "@reconcile/api";
import { Reflector, type ReflectorOptions } from "./reflector";

export interface ResyncReflectorOptions<T extends KubernetesObject> extends ReflectorOptions<T> {
  /** How often to check whether a resync is due, in ms; 0 means never. */
  readonly resyncPeriod: number;
  readonly shouldResync: () => boolean;
}

/**
 * Stage 1. A Reflector that resyncs its store during a watch. You can use
 * `this.options` (with `clock` and `store`) and `this.stopping`.
 */
export class ResyncReflector<T extends KubernetesObject> extends Reflector<T> {
  constructor(options: ResyncReflectorOptions<T>) {
    super(options);
  }

  /** Called after each list, and keeps a watch open. Resolves when a new list is needed. */
  protected override async watch(): Promise<void> {
    await super.watch();
  }
}
