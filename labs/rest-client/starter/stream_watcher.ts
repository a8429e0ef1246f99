import { newGenericServerResponse } from "@reconcile/api";
import type { BodyStream, Watch, WatchEvent } from "@reconcile/api";

/**
 * Stage 4. Decodes the events in a watch's body. Each line is one JSON event, but chunks can end
 * anywhere.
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
