import { isResourceExpired, type ListOptions, type Random } from "@reconcile/api";
import type { Call, Result, RetryPolicy } from "./agent";

/** Decides which request an agent sends next, and when. */
export class Connection {
  readonly #query: ListOptions;
  readonly #random: Random;
  readonly #retry: RetryPolicy;
  #resourceVersion: string | undefined;

  constructor(query: ListOptions, random: Random, retry: RetryPolicy) {
    this.#query = query;
    this.#random = random;
    this.#retry = retry;
  }

  /** Returns the first request after the agent starts. */
  first(): Call {
    return this.#call(this.#random.int(0, 30_000));
  }

  /** Called when the watch delivers a change or a bookmark with this version. */
  onEvent(resourceVersion: string): void {
    this.#resourceVersion = resourceVersion;
  }

  /** Called when a request has ended. Returns the next one. */
  next(result: Result, now: number): Call {
    if (result.kind === "listed") this.#resourceVersion = result.resourceVersion;
    if (result.kind !== "failed") return this.#call(0);
    if (isResourceExpired(result.error)) this.#resourceVersion = undefined;
    return this.#call(this.#retry.delay(result.error, now));
  }

  #call(after: number): Call {
    const query = this.#query;
    const resourceVersion = this.#resourceVersion;
    if (resourceVersion === undefined) return { after, verb: "list", options: query };
    const timeoutSeconds = this.#random.int(300, 600);
    const options = { ...query, resourceVersion, timeoutSeconds, allowWatchBookmarks: true };
    return { after, verb: "watch", options };
  }
}
