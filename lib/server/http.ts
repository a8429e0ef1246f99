import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import { once } from "node:events";
import { setTimeout } from "node:timers/promises";
import { requestId } from "./request-id";

export type RequestHandler = (request: IncomingMessage, response: ServerResponse) => Promise<void>;

/**
 * Longer than the minute for which proxies keep idle connections. With Node's five seconds, the
 * server closes a student's connection just as the next save arrives on it.
 */
const keepAliveTimeout = 75_000;
/** Connections that may wait to be accepted. A whole school can arrive at once, and one that is dropped retries only after seconds. */
const backlog = 4096;

/**
 * The site's HTTP server around `answer`. Unless a trusted proxy says where its clients come from, what a client says of that
 * itself is dropped: the framework then notes the address of the connection, and limits of attempts count by it.
 */
export function siteServer(
  answer: RequestHandler,
  { trustProxy }: { trustProxy: boolean },
): Server {
  return createServer({ keepAliveTimeout }, (request, response) => {
    if (!trustProxy) delete request.headers["x-forwarded-for"];
    answer(request, response).catch((error: unknown) => {
      const id = requestId(request.headers["x-request-id"]);
      const path = request.url?.split("?", 1)[0];
      console.error("request failed", { requestId: id, method: request.method, path }, error);
      if (!response.headersSent) response.writeHead(500, { "x-request-id": id });
      response.end();
    });
  });
}

/** Starts to listen. Rejects with what a person must put right. */
export async function listen(server: Server, port: number, host: string): Promise<void> {
  try {
    await once(server.listen({ port, host, backlog }), "listening");
  } catch (error) {
    throw new Error(reason(error as NodeJS.ErrnoException, port));
  }
}

/** Takes over the port as soon as the previous version lets go of it. */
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
