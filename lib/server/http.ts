import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import { once } from "node:events";
import { setTimeout } from "node:timers/promises";
import { processState } from "@/lib/config/process-state";
import { setResponseHeaders } from "@/lib/config/response-headers.mjs";
import { paceRequests } from "./pace-requests";
import { requestId } from "./request-id";

export type RequestHandler = (request: IncomingMessage, response: ServerResponse) => Promise<void>;

/**
 * Longer than the minute for which proxies keep idle connections. With Node's five seconds, the
 * server closes a student's connection just as the next save arrives on it.
 */
const keepAliveTimeout = 75_000;
/**
 * The queue of connections waiting to be accepted. A whole school can connect at once, and a
 * dropped connection is retried only after seconds.
 */
const backlog = 4096;

/**
 * Creates the HTTP server. Without a trusted proxy, it drops the client's X-Forwarded-For header.
 * Next then fills in the connection's IP address, which the rate limits use.
 */
export function siteServer(
  answer: RequestHandler,
  { trustProxy }: { trustProxy: boolean },
): Server {
  function respond(request: IncomingMessage, response: ServerResponse): void {
    if (!trustProxy) delete request.headers["x-forwarded-for"];
    request.url &&= replaceBrokenSegments(request.url);
    // Not the headers of the request's own path, which would let caches keep a refusal or an error.
    setResponseHeaders(response, "/");
    answer(request, response).catch((error: unknown) => {
      const id = requestId(request.headers["x-request-id"]);
      const path = request.url?.split("?", 1)[0];
      console.error("request failed", { requestId: id, method: request.method, path }, error);
      if (!response.headersSent) response.writeHead(500, { "x-request-id": id });
      response.end();
    });
  }
  const server = createServer({ keepAliveTimeout });
  const pacer = paceRequests(server);
  processState.waitForQueuedReads = pacer.waitForQueuedReads;
  return server.on("request", (request, response) => {
    // A pipelined request has no socket yet, and must not wait. Node stops reading a connection only
    // when its responses pile up, so one client could otherwise queue any number of requests.
    if (!response.socket) return respond(request, response);
    const isRead = request.method === "GET" || request.method === "HEAD";
    pacer[isRead ? "read" : "write"](() => respond(request, response));
  });
}

/**
 * Next responds with a bare 500 to a path that it cannot decode, such as a link that was cut inside
 * an escape. With the replacement character in that segment's place, the site shows its 404 page.
 */
function replaceBrokenSegments(url: string): string {
  return url.replace(/^[^?]*/, (path) => path.split("/").map(replaceIfBroken).join("/"));
}

function replaceIfBroken(segment: string): string {
  try {
    decodeURIComponent(segment);
    return segment;
  } catch {
    return encodeURIComponent("\uFFFD");
  }
}

/** Starts listening. Rejects with a message that tells the host what to fix. */
export async function listen(server: Server, port: number, host: string): Promise<void> {
  try {
    await once(server.listen({ port, host, backlog }), "listening");
  } catch (error) {
    throw new Error(reason(error as NodeJS.ErrnoException, port));
  }
}

/** Takes over the port as soon as the previous version releases it. */
export async function listenWhenFree(server: Server, port: number, host: string): Promise<void> {
  const deadline = performance.now() + 120_000;
  // In a worker, Node adds a listener for each attempt.
  server.setMaxListeners(0);
  for (;;) {
    try {
      return await listen(server, port, host);
    } catch (error) {
      if (performance.now() > deadline) throw error;
      await setTimeout(10);
    }
  }
}

function reason({ code, message }: NodeJS.ErrnoException, port: number): string {
  if (code === "EADDRINUSE")
    return `Port ${port} is already in use. Stop what uses it, or set PORT to another.`;
  if (code === "EACCES") return `Port ${port} may not be opened by this user. Set PORT above 1023.`;
  return `Port ${port} cannot be opened: ${message}`;
}
