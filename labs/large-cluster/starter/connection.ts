import { isResourceExpired, type ListOptions, type Random } from "@reconcile/api";
import type { Call, Result, RetryPolicy } from "./agent";

/** Decides which request an agent sends next, and when. */
export class Connection {
  readonly #query: ListOptions;
  readonly #random: Random;
  readonly #retry: RetryPolicy;

  constructor(query: ListOptions, random: Random, retry: RetryPolicy) {
    this.#query = query;
    this.#random = random;
    this.#retry = retry;
  }

  /** Returns the first request after the agent starts. */
  first(): Call {
    throw new Error("not written yet: Connection.first");
  }

  /** Called when the watch delivers a change or a bookmark with this version. */
  onEvent(resourceVersion: string): void {
    throw new Error("not written yet: Connection.onEvent");
  }

  /** Called when a request has ended. Returns the next one. */
  next(result: Result, now: number): Call {
    throw new Error("not written yet: Connection.next");
  }
}
