import type { ResourceEventHandler } from "@reconcile/api";
import { ProcessorListener } from "./processor_listener";

/**
 * Stage 2. Returns the period that a listener gets if the informer checks only every `check` ms. In
 * both arguments and the result, 0 means never.
 */
export function determineResyncPeriod(desired: number, check: number): number {
  throw new Error("not written yet: determineResyncPeriod");
}

export interface ResyncListenerOptions<T> {
  readonly handler: ResourceEventHandler<T>;
  readonly upstreamHasSynced: () => boolean;
  /** The period that was requested, in ms. */
  readonly requestedResyncPeriod: number;
  /** The actual period in ms; 0 means never. */
  readonly resyncPeriod: number;
  readonly now: number;
}

/** Stage 2. A listener that knows when its next resync is due. */
export class ResyncListener<T> extends ProcessorListener<T> {
  readonly requestedResyncPeriod: number;

  constructor({
    handler,
    upstreamHasSynced,
    requestedResyncPeriod,
    resyncPeriod,
    now,
  }: ResyncListenerOptions<T>) {
    super(handler, upstreamHasSynced);
    this.requestedResyncPeriod = requestedResyncPeriod;
  }

  shouldResync(now: number): boolean {
    throw new Error("not written yet: ResyncListener.shouldResync");
  }

  /** Schedules the next resync for one period after `now`. */
  determineNextResync(now: number): void {
    throw new Error("not written yet: ResyncListener.determineNextResync");
  }

  /** Changes the period. The resync that is already scheduled does not move. */
  setResyncPeriod(resyncPeriod: number): void {
    throw new Error("not written yet: ResyncListener.setResyncPeriod");
  }
}
