import type { IncomingMessage, ServerResponse } from "node:http";
import { pipeline } from "node:stream/promises";

/** Answers a request of Node's server with a function of the web's `Request` and `Response`, which is how routes are written. */
export async function answerAsWeb(
  answer: (request: Request) => Promise<Response>,
  incoming: IncomingMessage,
  outgoing: ServerResponse,
): Promise<void> {
  const gone = new AbortController();
  outgoing.once("close", () => outgoing.writableFinished || gone.abort());
  const response = await answer(requestOf(incoming, gone.signal));
  const cookies = response.headers.getSetCookie();
  outgoing.statusCode = response.status;
  for (const [name, value] of response.headers)
    if (name !== "set-cookie") outgoing.setHeader(name, value);
  if (cookies.length > 0) outgoing.setHeader("set-cookie", cookies);
  if (response.body && response.headers.get("content-type")?.startsWith("text/event-stream")) {
    outgoing.flushHeaders();
    // It fails when nobody listens any more, which is how most of them end.
    await pipeline(response.body, outgoing).catch(() => undefined);
  } else outgoing.end(Buffer.from(await response.arrayBuffer()));
}

function requestOf(incoming: IncomingMessage, signal: AbortSignal): Request {
  const headers = new Headers();
  for (const [name, value] of Object.entries(incoming.headers))
    if (value !== undefined) headers.set(name, Array.isArray(value) ? value.join(", ") : value);
  // As the framework fills them in for what comes without a proxy.
  if (!headers.has("x-forwarded-proto")) headers.set("x-forwarded-proto", "http");
  if (!headers.has("x-forwarded-host")) headers.set("x-forwarded-host", headers.get("host") ?? "");
  const method = incoming.method ?? "GET";
  return new Request(new URL(incoming.url ?? "/", "http://localhost"), {
    method,
    headers,
    signal,
    ...(method !== "GET" && {
      // Any sequence of bytes will do, which the type does not say.
      body: incoming as unknown as ReadableStream,
      duplex: "half",
    }),
  });
}
