import { newGenericServerResponse } from "@reconcile/api";
import type { BodyStream, Watch, WatchEvent } from "@reconcile/api";

/**
 * Decodes the events in a watch's response body. Each line is one JSON object, and a network chunk
 * can end anywhere in a line. See client-go's rest/watch and apimachinery's watch/streamwatcher.go.
 */
export class StreamWatcher<T> implements Watch<T> {
  readonly #body: BodyStream;
  /** The text that has been received but not yet returned as a line. */
  #rest = "";
  #ended = false;

  constructor(body: BodyStream) {
    this.#body = body;
  }

  async next(): Promise<WatchEvent<T> | undefined> {
    const line = await this.#line();
    if (line === undefined || this.#ended) return undefined;
    try {
      return JSON.parse(line) as WatchEvent<T>;
    } catch (error) {
      // End the watch, because after a malformed line it is unclear where the next event begins.
      this.stop();
      const reason = `unable to decode an event from the watch stream: ${error instanceof Error ? error.message : String(error)}`;
      return {
        type: "ERROR",
        object: newGenericServerResponse({
          code: 500,
          verb: "get",
          serverMessage: reason,
          isUnexpectedResponse: true,
        }).status,
      };
    }
  }

  stop(): void {
    if (this.#ended) return;
    this.#ended = true;
    this.#body.close();
  }

  /**
   * Returns the next non-empty line, or undefined when the stream ends. An incomplete last line is
   * discarded.
   */
  async #line(): Promise<string | undefined> {
    while (!this.#ended) {
      const end = this.#rest.indexOf("\n");
      if (end >= 0) {
        const line = this.#rest.slice(0, end).trim();
        this.#rest = this.#rest.slice(end + 1);
        if (line !== "") return line;
        continue;
      }
      const chunk = await this.#body.read().catch(() => undefined);
      if (chunk === undefined) return undefined;
      this.#rest += chunk;
    }
    return undefined;
  }
}
