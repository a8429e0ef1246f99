/**
 * The parts of `Request` and `Response` that routes use. The real classes create a web stream for
 * each instance, which costs more than saving a draft.
 */

export interface Incoming extends Pick<Request, "method" | "url" | "headers" | "signal"> {
  readonly body: ReadableStream<Uint8Array> | AsyncIterable<Uint8Array> | null;
}

export interface Outgoing {
  readonly status: number;
  readonly headers: Iterable<readonly [name: string, value: string]>;
  readonly body: string | ReadableStream<Uint8Array> | null;
}

export type Exchange = (request: Incoming) => Promise<Outgoing>;
