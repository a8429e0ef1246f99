import type { WatchChan, WatchResponse } from "@reconcile/api";

/**
 * Carries watch responses from the store to a client. It buffers up to 128 responses, like a
 * buffered channel in Go. Sending never blocks; reading waits until a response is available.
 */
export class WatchChannel implements WatchChan {
  /** The responses that have not been read yet, oldest first. */
  readonly buffer: WatchResponse[] = [];
  readonly #capacity: number;
  readonly #onCancel: () => void;
  #closed = false;
  #waiting: ((response: WatchResponse | undefined) => void)[] = [];

  /** @param onCancel called once, when the client cancels the watch */
  constructor(onCancel: () => void, capacity = 128) {
    this.#onCancel = onCancel;
    this.#capacity = capacity;
  }

  /** Sends a response to the client. If the buffer is full, it sends nothing and returns false. */
  send(response: WatchResponse): boolean {
    if (this.#closed) return true;
    const reader = this.#waiting.shift();
    if (reader !== undefined) reader(response);
    else if (this.buffer.length >= this.#capacity) return false;
    else this.buffer.push(response);
    return true;
  }

  /** Closes the channel. The client can still read the buffered responses. */
  close(): void {
    this.#closed = true;
    for (const reader of this.#waiting.splice(0)) reader(undefined);
  }

  next(): Promise<WatchResponse | undefined> {
    const response = this.buffer.shift();
    if (response !== undefined || this.#closed) return Promise.resolve(response);
    return new Promise((resolve) => this.#waiting.push(resolve));
  }

  cancel(): void {
    if (this.#closed) return;
    this.buffer.length = 0;
    this.close();
    this.#onCancel();
  }

  async *[Symbol.asyncIterator](): AsyncIterator<WatchResponse> {
    try {
      for (let response = await this.next(); response !== undefined; response = await this.next())
        yield response;
    } finally {
      this.cancel();
    }
  }
}
