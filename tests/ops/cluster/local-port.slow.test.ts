/** Tests the behavior that only the local port has: its guard against web pages, its connections, and the formats that it converts. */
import { once } from "node:events";
import { get, type IncomingMessage, type OutgoingHttpHeaders } from "node:http";
import { text } from "node:stream/consumers";
import { afterAll, expect, it } from "vitest";
import { parse } from "yaml";
import { openLocalPort } from "@/cluster/local-port/server";
import { objectResponse } from "@/labs/world/apiserver/responses";
import { readClusterBundle } from "@/scripts/shared/cluster/built";

const namespace = { apiVersion: "v1", kind: "Namespace", metadata: { name: "yes" } };
const localPort = await openLocalPort(
  async () => objectResponse(200, namespace),
  readClusterBundle().schemas,
  0,
);
afterAll(localPort.close);

async function ask(path: string, headers: OutgoingHttpHeaders = {}) {
  const [response] = (await once(get(localPort.url + path, { headers }), "response")) as [
    IncomingMessage,
  ];
  return { status: response.statusCode, headers: response.headers, body: await text(response) };
}

it("accepts its own address as the Origin, and no other", async () => {
  const { port } = new URL(localPort.url);
  const statusFor = async (headers: OutgoingHttpHeaders) => (await ask("/api", headers)).status;
  const host = `localhost:${port}`;
  const other = `127.0.0.1:${Number(port) + 1}`;
  expect(await statusFor({ origin: localPort.url })).toBe(200);
  expect(await statusFor({ origin: `http://${host}`, host })).toBe(200);
  for (const headers of [
    { origin: "null" },
    { origin: "http://127.0.0.1" },
    { origin: `http://${other}` },
    { origin: `http://${other}`, host: other },
    { origin: `${localPort.url}.example.com` },
    { origin: `http://example.com:${port}`, host: `example.com:${port}` },
    { origin: localPort.url, "sec-fetch-site": "cross-site" },
  ])
    expect(await statusFor(headers), JSON.stringify(headers)).toBe(403);
});

it("keeps an idle connection open", async () => {
  const { headers } = await ask("/api", { connection: "keep-alive" });
  expect(headers.connection).toBe("keep-alive");
  expect(headers["keep-alive"]).toBeUndefined();
});

it("serves /openapi/v2 as JSON, unless the client prefers protobuf", async () => {
  const { headers, body } = await ask("/openapi/v2", { accept: "application/json" });
  expect(headers["content-type"]).toBe("application/json");
  const { swagger, definitions } = JSON.parse(body);
  expect(swagger).toBe("2.0");
  expect(definitions["io.k8s.api.core.v1.Pod"]).toMatchObject({
    "x-kubernetes-group-version-kind": [{ group: "", kind: "Pod", version: "v1" }],
    properties: { spec: { $ref: "#/definitions/io.k8s.api.core.v1.PodSpec" } },
  });
  expect(definitions["io.k8s.apimachinery.pkg.api.resource.Quantity"].type).toBe("string");
  expect(body).not.toMatch(/#\/components|x-protobuf|x-go-/);
  expect((await ask("/openapi/v2")).body).toBe(body);
  const accept = "application/com.github.proto-openapi.spec.v2@v1.0+protobuf";
  expect((await ask("/openapi/v2", { accept })).body).toMatch(/^\n\x032\.0/);
  expect((await ask("/openapi/v2", { accept: "text/html" })).status).toBe(406);
});

it("answers in YAML if the client prefers it", async () => {
  const { headers, body } = await ask("/api/v1/namespaces/yes", { accept: "application/yaml" });
  expect(headers["content-type"]).toBe("application/yaml");
  expect(body).toMatch(/^apiVersion: v1$/m);
  expect(parse(body, { version: "1.1" })).toEqual(namespace);
});
