import type { ResourceEventHandler } from "@reconcile/api";
import { ProcessorListener } from "./processor_listener";

/**
 * Returns a listener's effective resync period in an informer that checks every `check` ms. 0 means
 * no resync (`determineResyncPeriod`).
 */
export function determineResyncPeriod(desired: number, check: number): number {
  if (desired === 0 || check === 0) return 0;
  return Math.max(desired, check);
}

export interface ResyncListenerOptions<T> {
  readonly handler: ResourceEventHandler<T>;
  readonly upstreamHasSynced: () => boolean;
  /** The period that the handler requested, in ms. */
  readonly requestedResyncPeriod: number;
  /** The effective period, in ms. 0 means no resync. */
  readonly resyncPeriod: number;
  readonly now: number;
}

/** A listener that tracks when its next resync is due (the resync part of `processorListener`). */
export class ResyncListener<T> extends ProcessorListener<T> {
  readonly requestedResyncPeriod: number;
  #resyncPeriod: number;
  #nextResync = 0;

  constructor({
    handler,
    upstreamHasSynced,
    requestedResyncPeriod,
    resyncPeriod,
    now,
  }: ResyncListenerOptions<T>) {
    super(handler, upstreamHasSynced);
    this.requestedResyncPeriod = requestedResyncPeriod;
    this.#resyncPeriod = resyncPeriod;
    this.determineNextResync(now);
  }

  shouldResync(now: number): boolean {
    return this.#resyncPeriod !== 0 && now >= this.#nextResync;
  }

  determineNextResync(now: number): void {
    this.#nextResync = now + this.#resyncPeriod;
  }

  setResyncPeriod(resyncPeriod: number): void {
    this.#resyncPeriod = resyncPeriod;
  }
}
