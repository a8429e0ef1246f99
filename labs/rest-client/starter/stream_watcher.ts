import { newGenericServerResponse } from "@reconcile/api";
import type { BodyStream, Watch, WatchEvent } from "@reconcile/api";

/**
 * Stage 4. The events in the body of a watch: one JSON object per line, but
 * cut into chunks at any point.
 */
export class StreamWatcher<T> implements Watch<T> {
  readonly #body: BodyStream;

  constructor(body: BodyStream) {
    this.#body = body;
  }

  async next(): Promise<WatchEvent<T> | undefined> {
    throw new Error("not written yet: StreamWatcher.next");
  }

  stop(): void {
    throw new Error("not written yet: StreamWatcher.stop");
  }
}
