import http, { type IncomingMessage } from "node:http";
import https, { type RequestOptions } from "node:https";
import { text } from "node:stream/consumers";
import type { BodyStream, HttpRequest, HttpResponse, RoundTripper } from "@reconcile/api";
import { requestInfoOf } from "@/labs/handler-chain/solution/request_info";
import { ConnectionError } from "@/labs/world/http/client";
import { messageOf } from "@/lib/contract/message-of";
import { allowSlowHandshakes } from "@/lib/network/slow-handshakes";
import type { Credential } from "./credentials";
import type { Connection } from "./kubeconfig";

/** How long the server may stay silent, except during a watch, in ms. */
const responseTimeout = 30_000;
/** TCP keep-alive notices a dead watch. This is the idle time before its first probe, in ms. */
const keepAliveDelay = 30_000;
const directAgent = new https.Agent({ keepAlive: true, timeout: responseTimeout });

/** The kubeconfig's certificate files or credential plugin failed, so nothing was sent. */
export class CredentialsError extends Error {}

/** Sends requests to a real API server. Like the simulation's transport, it rejects with a `ConnectionError`. */
export function nodeTransport(connection: Connection, signal?: AbortSignal): RoundTripper {
  allowSlowHandshakes();
  return async (request) => {
    const credential = await connection.credentials?.get().catch(throwCredentialsError);
    const outgoing = await open(connection, credential, request, signal).catch(
      throwCredentialsError,
    );
    try {
      const incoming = await new Promise<IncomingMessage>((resolve, reject) => {
        outgoing.on("response", resolve).on("error", reject);
        outgoing.on("timeout", () => {
          const error = new Error(`no response within ${responseTimeout / 1000} s`);
          reject(error);
          outgoing.destroy(error);
        });
        outgoing.end(request.body);
      });
      if (credential && incoming.statusCode === 401) connection.credentials?.discard?.(credential);
      return await responseOf(incoming, requestInfoOf(request).verb === "watch");
    } catch (cause) {
      throw connectionError(cause);
    }
  };
}

function throwCredentialsError(cause: unknown): never {
  throw new CredentialsError(messageOf(cause).trim(), { cause });
}

async function open(
  { config, server }: Connection,
  credential: Credential | undefined,
  { method, url, headers, body }: HttpRequest,
  signal: AbortSignal | undefined,
): Promise<http.ClientRequest> {
  const options: RequestOptions = {
    method,
    signal,
    timeout: responseTimeout,
    cert: credential?.clientCertificateData,
    key: credential?.clientKeyData,
    headers: {
      ...headers,
      "user-agent": "reconcile-run",
      // Without it, Node sends a DELETE's body in a form that the server ignores.
      ...(body !== undefined && { "content-length": Buffer.byteLength(body) }),
    },
  };
  await config.applyToHTTPSOptions(options);
  if (credential?.token) {
    options.headers = Object.assign({}, options.headers, {
      Authorization: `Bearer ${credential.token}`,
    });
  }
  if (!server.startsWith("https:")) return http.request(server + url, options);
  // The library's agent is new each time, which would cost a TLS handshake for each request.
  if (!config.getCurrentCluster()?.proxyUrl) options.agent = directAgent;
  return https.request(server + url, options);
}

async function responseOf(incoming: IncomingMessage, isWatch: boolean): Promise<HttpResponse> {
  const status = incoming.statusCode ?? 0;
  const headers = Object.fromEntries(
    Object.entries(incoming.headers).map(([name, value]) => [name, String(value)]),
  );
  const body = isWatch && status === 200 ? streamOf(incoming) : await text(incoming);
  return { status, headers, body };
}

function streamOf(incoming: IncomingMessage): BodyStream {
  incoming.socket.setTimeout(0).setKeepAlive(true, keepAliveDelay);
  const chunks: AsyncIterator<string> = incoming.setEncoding("utf8")[Symbol.asyncIterator]();
  let closed = false;
  return {
    async read() {
      try {
        const { done, value } = await chunks.next();
        return done ? undefined : value;
      } catch (cause) {
        if (closed) return undefined;
        throw connectionError(cause);
      }
    },
    close() {
      closed = true;
      incoming.destroy();
    },
  };
}

function connectionError(cause: unknown): ConnectionError {
  // If a name has several addresses, Node reports an AggregateError with a code but no message.
  const reason = messageOf(cause) || String((cause as NodeJS.ErrnoException).code);
  return Object.assign(new ConnectionError(reason.trim()), { cause });
}
