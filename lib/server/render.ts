import { createServer, request as send, type IncomingHttpHeaders } from "node:http";
import { duplexPair } from "node:stream";
import { buffer } from "node:stream/consumers";
import type { RequestHandler } from "./http";

export interface Rendered {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
}

/** A render that takes longer is abandoned, and the waiting requests bypass the cache. */
const timeoutMs = 60_000;

export type Render = (path: string, headers: Readonly<Record<string, string>>) => Promise<Rendered>;

/** Sends HTTP requests to the site over an in-memory connection. */
export function renderer(site: RequestHandler): Render {
  const server = createServer((request, response) => {
    site(request, response).catch((error: unknown) => response.destroy(error as Error));
  });
  return (path, headers) =>
    new Promise((resolve, reject) => {
      // The whole response is buffered anyway. With backpressure, Node can fail to emit "drain" on
      // such a connection, and the render would hang.
      const [clientEnd, serverEnd] = duplexPair({ writableHighWaterMark: Number.MAX_SAFE_INTEGER });
      // Unlike a socket, the pair does not tell one end that the other was destroyed.
      serverEnd.on("close", () => {
        if (!serverEnd.writableFinished) clientEnd.destroy(new Error("The site broke off."));
      });
      server.emit("connection", serverEnd);
      send({
        path,
        headers,
        createConnection: () => clientEnd,
        signal: AbortSignal.timeout(timeoutMs),
      })
        .on("response", (response) => {
          buffer(response).then(
            (body) =>
              resolve({ status: response.statusCode ?? 500, headers: response.headers, body }),
            reject,
          );
        })
        .on("error", reject)
        .end();
    });
}
