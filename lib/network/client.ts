/** The client for requests to other servers. Unlike `fetch`, it follows the proxy settings. */
import { once } from "node:events";
import http, { type IncomingMessage } from "node:http";
import https from "node:https";
import { pipeline, type Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { constants, createGunzip } from "node:zlib";
import { lookUpLastAddressFirst, rememberAddress } from "./last-address";
import { describeProxy, proxyFor } from "./proxy";
import { allowSlowHandshakes } from "./slow-handshakes";

export interface OutgoingRequest {
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | undefined;
  /** Aborts the request and the reading of its response. There is no other timeout. */
  readonly signal: AbortSignal;
}

const defaultHeaders = {
  // Some hosts refuse a missing or generic user agent.
  "user-agent": "Reconcile (course platform)",
  accept: "*/*",
  "accept-encoding": "gzip",
};

/** Sends one request, and follows no redirect. Read the response with {@link decodeBody}. */
export async function sendRequest(
  url: URL,
  { method = "GET", headers, body, signal }: OutgoingRequest,
): Promise<IncomingMessage> {
  if (url.username || url.password) throw new Error("The URL contains a user name or password");
  allowSlowHandshakes();
  const agent = proxyFor(url) ? await createProxyAgent(signal) : false;
  const transport = url.protocol === "https:" ? https : http;
  const request = transport.request(url, {
    method,
    headers: { ...defaultHeaders, ...headers },
    agent,
    ...(!agent && { lookup: lookUpLastAddressFirst }),
    signal,
  });
  // An error after the response has begun reaches the caller through the response.
  request.on("error", () => undefined).end(body);
  const [response] = (await once(request, "response", { signal })) as [IncomingMessage];
  if (!agent) rememberAddress(url.hostname, response.socket.remoteAddress);
  return response;
}

/** The proxy library is large, so it is loaded on first use. */
async function createProxyAgent(signal: AbortSignal): Promise<http.Agent> {
  const { OutgoingAgent } = await import("./agent");
  return new OutgoingAgent(() => signal);
}

/** Returns the uncompressed body of a response. */
export function decodeBody(response: IncomingMessage): Readable {
  if (!/^(?:x-)?gzip$/i.test(response.headers["content-encoding"] ?? "")) return response;
  // Some servers label an empty body as gzip. Like `fetch`, this accepts it.
  const gunzip = createGunzip({ finishFlush: constants.Z_SYNC_FLUSH });
  // An error also destroys the returned stream, so its reader sees it.
  return pipeline(response, gunzip, () => undefined);
}

/** {@link sendRequest} with the types of `fetch`. It sends text, and reads the whole response. */
export async function fetchResponse(
  url: string,
  { signal, ...options }: RequestInit & { readonly signal: AbortSignal },
): Promise<Response> {
  const target = new URL(url);
  const request = new Request(target, options);
  const headers = Object.fromEntries(request.headers);
  const body = await request.text();
  const proxy = describeProxy(target);
  try {
    const response = await sendRequest(target, { method: request.method, headers, body, signal });
    return await readResponse(response);
  } catch (error) {
    const route = proxy ? ` through the proxy ${proxy}` : "";
    const cause: unknown = signal.aborted ? signal.reason : error;
    // Libraries expect a TypeError for a network failure, because `fetch` throws one.
    throw new TypeError(`The request to ${target.origin}${route} failed`, { cause });
  }
}

async function readResponse(response: IncomingMessage): Promise<Response> {
  const { statusCode: status = 0, statusMessage: statusText = "" } = response;
  const headers = new Headers();
  for (const [name, values = []] of Object.entries(response.headersDistinct))
    for (const value of values) headers.append(name, value);
  const bytes = await buffer(decodeBody(response));
  // A status such as 204 does not allow a body, even an empty one.
  const body = bytes.length > 0 ? new Uint8Array(bytes) : null;
  return new Response(body, { status, statusText, headers });
}
