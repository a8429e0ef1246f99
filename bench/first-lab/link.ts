import { once } from "node:events";
import { createServer, type IncomingMessage, request, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { setTimeout } from "node:timers/promises";

export interface Network {
  readonly bitsPerSecond: number;
  readonly roundTripMs: number;
  /** Replaces the browser's Accept-Encoding header. */
  readonly encoding?: string;
}

export interface Transfer {
  readonly path: string;
  /** The bytes of the response's body that have arrived, as the server compressed them. */
  bytes: number;
  /** These two are values of `Date.now()`. */
  readonly start: number;
  end?: number;
}

/** Responses take turns on the link, in pieces of this many bytes. */
const pieceBytes = 8_192;

/**
 * A proxy that stands for a student's connection. Chromium's own throttling applies to one page or
 * worker at a time, but all of them share this link.
 */
export class Link {
  readonly transfers: Transfer[] = [];
  readonly #pieces: { readonly at: number; readonly bytes: number }[] = [];
  readonly #server = createServer((asked, answer) => {
    // The browser may cancel a request.
    this.#forward(asked, answer).catch(() => answer.destroy());
  });
  readonly #site: string;
  readonly #network: Network;
  /** The time at which the link has sent all that is queued. */
  #freeAt = 0;

  private constructor(site: string, network: Network) {
    this.#site = site;
    this.#network = network;
  }

  static async open(site: string, network: Network): Promise<Link> {
    const link = new Link(site, network);
    await once(link.#server.listen(0, "localhost"), "listening");
    return link;
  }

  get url(): string {
    return `http://localhost:${(this.#server.address() as AddressInfo).port}`;
  }

  /** The bytes that had arrived at a value of `Date.now()`. */
  countBytesAt(time: number): number {
    return this.#pieces.reduce((sum, { at, bytes }) => (at <= time ? sum + bytes : sum), 0);
  }

  /** Resolves when no request has been open for half a second. */
  async waitUntilIdle(): Promise<void> {
    const isRecent = ({ end = Infinity }: Transfer): boolean => end > Date.now() - 500;
    while (this.transfers.some(isRecent)) await setTimeout(50);
  }

  close(): void {
    this.#server.close();
    this.#server.closeAllConnections();
  }

  async #forward(asked: IncomingMessage, answer: ServerResponse): Promise<void> {
    const { roundTripMs, encoding } = this.#network;
    const transfer: Transfer = { path: asked.url ?? "/", bytes: 0, start: Date.now() };
    this.transfers.push(transfer);
    try {
      await setTimeout(roundTripMs);
      const headers = { ...asked.headers, ...(encoding && { "accept-encoding": encoding }) };
      const sent = asked.pipe(
        request(this.#site, { path: transfer.path, method: asked.method, headers }),
      );
      const [response] = (await once(sent, "response")) as [IncomingMessage];
      answer.writeHead(response.statusCode ?? 502, response.headers);

      for await (const chunk of response as AsyncIterable<Buffer>) {
        for (let at = 0; at < chunk.length; at += pieceBytes) {
          if (answer.destroyed) return;
          const piece = chunk.subarray(at, at + pieceBytes);
          await this.#waitForTurn(piece.length);
          answer.write(piece);
          transfer.bytes += piece.length;
          this.#pieces.push({ at: Date.now(), bytes: piece.length });
        }
      }
      answer.end();
    } finally {
      transfer.end = Date.now();
    }
  }

  async #waitForTurn(bytes: number): Promise<void> {
    const now = performance.now();
    // A timer fires a little late, which must not make the link slower.
    this.#freeAt = Math.max(this.#freeAt, now - 5) + (bytes * 8_000) / this.#network.bitsPerSecond;
    if (this.#freeAt > now) await setTimeout(this.#freeAt - now);
  }
}
