import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import {
  newBadRequest,
  newRequestEntityTooLargeError,
  newServiceUnavailable,
  StatusError,
} from "@reconcile/api";
import type { HttpRequest, HttpResponse, RoundTripper } from "@reconcile/api";
import Negotiator from "negotiator";
import { stringify } from "yaml";
import type { Schemas } from "@/cluster/kubernetes/apiserver/openapi/schema";
import { messageOf } from "@/lib/contract/message-of";
import { toYaml } from "@/cluster/basics/serializer/to-yaml";
import { errorResponse } from "@/labs/world/apiserver/responses";
import { serveUpgrade } from "./exec-socket";
import { openApiV2Server } from "./openapi-v2";
import { protobufToJson } from "./protobuf";

const maxBodyBytes = 3 * 2 ** 20;

const refusal = (code: number, message: string) =>
  new StatusError({ status: "Failure", code, message });

/**
 * Web pages can send requests to loopback too. Those for an image or a script have no Origin, but have Sec-Fetch-Site.
 * Some WebSocket libraries send the server's own address as the Origin, which no page has, because the local port serves none.
 */
function isFromLocalProgram({ headers, socket }: IncomingMessage): boolean {
  const { origin, host = "", "sec-fetch-site": site = "none" } = headers;
  const isOwnOrigin = origin === `http://${host}` && host.endsWith(`:${socket.localPort}`);
  return (
    (origin === undefined || isOwnOrigin) &&
    site === "none" &&
    /^(127\.0\.0\.1|localhost)(:\d+)?$/.test(host)
  );
}

/** The API server only writes JSON. */
function inPreferredFormat(incoming: IncomingMessage, response: HttpResponse): HttpResponse {
  const { headers, body } = response;
  const json = "application/json";
  const yaml = "application/yaml";
  // Negotiator would skip a JSON type with parameters, such as a Table's.
  const accept = incoming.headers.accept?.replace(/;\s*(?!q=)\w+=[^;,]*/g, "");
  const isYaml = new Negotiator({ headers: { accept } }).mediaType([json, yaml]) === yaml;
  if (!isYaml || typeof body !== "string" || headers["content-type"] !== json) return response;
  return {
    ...response,
    headers: { ...headers, "content-type": yaml },
    body: toYaml(JSON.parse(body)),
  };
}

async function requestOf(incoming: IncomingMessage, schemas: Schemas): Promise<HttpRequest> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of incoming as AsyncIterable<Buffer>)
    if ((size += chunk.length) <= maxBodyBytes) chunks.push(chunk);
  if (size > maxBodyBytes) throw newRequestEntityTooLargeError(`limit is ${maxBodyBytes}`);
  const { method = "GET", url = "/" } = incoming;
  const headers = Object.fromEntries(
    Object.entries(incoming.headers)
      .filter(([name]) =>
        /^(accept|authorization|content-type|user-agent|impersonate-.*)$/.test(name),
      )
      .map(([name, value]) => [name, String(value)]),
  );
  const body = Buffer.concat(chunks);
  if (!headers["content-type"]?.includes("protobuf") || body.length === 0)
    return { method, url, headers, body: body.toString() };
  try {
    return {
      method,
      url,
      headers: { ...headers, "content-type": "application/json" },
      body: protobufToJson(body, schemas),
    };
  } catch (error) {
    throw newBadRequest(`the protobuf body cannot be decoded: ${messageOf(error)}`);
  }
}

async function send(
  outgoing: ServerResponse,
  { status, headers, body }: HttpResponse,
): Promise<void> {
  // Node writes headers as Latin-1, and a warning may quote any text.
  outgoing.writeHead(
    status,
    Object.entries(headers).flatMap(([name, value]) => [
      name,
      Buffer.from(value).toString("latin1"),
    ]),
  );
  if (typeof body === "string") return void outgoing.end(Buffer.from(body));
  if (outgoing.destroyed) return body.close();
  outgoing.on("close", () => body.close()).flushHeaders();
  for (let chunk = await body.read(); chunk !== undefined; chunk = await body.read())
    outgoing.write(chunk);
  outgoing.end();
}

/** Serves a simulated API server on a loopback port. Every client is the admin, as with `kubectl proxy`. */
export async function openLocalPort(roundTrip: RoundTripper, schemas: Schemas, port: number) {
  const serveOpenApiV2 = openApiV2Server(schemas);

  async function accept(incoming: IncomingMessage): Promise<HttpRequest> {
    if (!isFromLocalProgram(incoming))
      throw refusal(403, "only programs on this machine may use the cluster");
    return requestOf(incoming, schemas);
  }

  const answer = (request: Promise<HttpRequest>): Promise<HttpResponse> =>
    request
      .then(roundTrip)
      .catch((error: unknown) =>
        errorResponse(
          error instanceof StatusError ? error : newServiceUnavailable(messageOf(error)),
        ),
      );

  // A client's next request can cross the server's closing of an idle connection, so the client alone closes it.
  const server = createServer({ keepAliveTimeout: 0 }, (incoming, outgoing) => {
    if (incoming.url?.split("?")[0] === "/openapi/v2" && isFromLocalProgram(incoming))
      return serveOpenApiV2(incoming, outgoing);
    answer(accept(incoming))
      .then((response) => send(outgoing, inPreferredFormat(incoming, response)))
      .catch(() => outgoing.destroy());
  });
  server.on("upgrade", (incoming, socket, head) => {
    const request = accept(incoming);
    serveUpgrade(incoming, socket, head, (changes) =>
      answer(
        request.then((sent) => ({
          ...sent,
          ...changes,
          headers: { ...sent.headers, ...changes.headers },
        })),
      ),
    ).catch(() => socket.destroy());
  });

  await once(server.listen(port, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const name = "reconcile";

  return {
    url,
    kubeconfig: stringify({
      apiVersion: "v1",
      kind: "Config",
      "current-context": name,
      // The official JavaScript client refuses plain HTTP without this flag.
      clusters: [{ name, cluster: { server: url, "insecure-skip-tls-verify": true } }],
      users: [{ name, user: {} }],
      contexts: [{ name, context: { cluster: name, user: name, namespace: "default" } }],
    }),
    close: () => server.close().closeAllConnections(),
  };
}
