import type { IncomingMessage, ServerResponse } from "node:http";
import { endCompressed } from "./encoding";
import type { Exchange, Incoming } from "./exchange";

/** Serves a request of Node's HTTP server with a Fetch-style handler. */
export async function handleFetchRoute(
  answer: Exchange,
  incoming: IncomingMessage,
  outgoing: ServerResponse,
): Promise<void> {
  const { status, headers, body } = await answer(new NodeRequest(incoming, outgoing));
  // Discard the rest of an oversized body, which would block the connection.
  incoming.resume();
  outgoing.statusCode = status;
  for (const [name, value] of headers) outgoing.appendHeader(name, value);
  if (body === null || typeof body === "string")
    await endCompressed(incoming, outgoing, body ?? "");
  else await stream(body, outgoing);
}

/** Streams server-sent events. They are few and small, so backpressure is ignored. */
async function stream(body: ReadableStream<Uint8Array>, outgoing: ServerResponse): Promise<void> {
  const reader = body.getReader();
  onDisconnect(outgoing, () => void reader.cancel().catch(() => undefined));
  for (let next = await reader.read(); !next.done; next = await reader.read())
    outgoing.write(next.value);
  outgoing.end();
}

function onDisconnect(outgoing: ServerResponse, act: () => void): void {
  if (outgoing.destroyed) act();
  else outgoing.once("close", () => outgoing.writableFinished || act());
}

export class NodeRequest implements Incoming {
  readonly method: string;
  readonly url: string;
  readonly headers = new Headers();
  readonly #incoming: IncomingMessage;
  readonly #outgoing: ServerResponse;
  #disconnected: AbortController | undefined;

  constructor(incoming: IncomingMessage, outgoing: ServerResponse) {
    this.method = incoming.method ?? "GET";
    this.url = `http://localhost${incoming.url}`;
    this.#incoming = incoming;
    this.#outgoing = outgoing;
    // The defaults that Next sets for a request that came through no proxy.
    const direct = { "x-forwarded-proto": "http", "x-forwarded-host": incoming.headers.host ?? "" };
    for (const [name, value] of Object.entries({ ...direct, ...incoming.headers }))
      this.headers.set(name, String(value));
  }

  get body(): AsyncIterable<Uint8Array> {
    return this.#incoming.iterator({ destroyOnReturn: false });
  }

  /** Created on demand, because few routes use it. */
  get signal(): AbortSignal {
    if (!this.#disconnected) {
      const gone = (this.#disconnected = new AbortController());
      onDisconnect(this.#outgoing, () => gone.abort());
    }
    return this.#disconnected.signal;
  }
}
