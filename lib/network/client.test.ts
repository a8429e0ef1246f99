// @isolated
import { createServer } from "node:http";
import { gzipSync } from "node:zlib";
import { expect, it } from "vitest";
import { serve, stubProxySettings } from "@/tests/helpers/proxy";
import { fetchResponse } from "./client";

it.each([
  { status: 204, encoding: "gzip", text: "" },
  { status: 200, encoding: "gzip", text: "" },
  { status: 200, encoding: "GZIP", text: "调和" },
  { status: 200, encoding: "x-gzip", text: "调和" },
])("reads $text from a $status in $encoding", async ({ status, encoding, text }) => {
  stubProxySettings({});
  const server = createServer((_request, response) => {
    response.writeHead(status, { "content-encoding": encoding });
    response.end(text && gzipSync(text));
  });
  const address = await serve(server);
  const { signal } = new AbortController();
  const response = await fetchResponse(`http://${address}`, { signal });
  expect(await response.text()).toBe(text);
});

it.each([
  ["203 From the proxy", 203],
  ["100 Continue\r\n\r\nHTTP/1.1 200 OK", 100],
  ["302 Found\r\nlocation: http://127.0.0.1/", 302],
  ["404 Not Found", 404],
  ["407 Proxy Authentication Required", 407],
  ["503 Service Unavailable", 503],
])("fails if a proxy answers %j in place of an https server", async (reply, status) => {
  const proxy = createServer().on("connect", (_request, socket) => {
    socket.on("error", () => undefined).end(`HTTP/1.1 ${reply}\r\ncontent-length: 2\r\n\r\n{}`);
  });
  const address = await serve(proxy);
  stubProxySettings({ HTTPS_PROXY: `http://${address}` });
  const { signal } = new AbortController();
  const error = await fetchResponse(`https://${address}`, { signal }).catch((error) => error);
  expect(error.cause).toMatchObject({ status, message: expect.stringContaining("tunnel") });
});

it("fails if a proxy accepts the tunnel, and then answers without TLS", async () => {
  const proxy = createServer().on("connect", (_request, socket) => {
    socket.on("error", () => undefined).write("HTTP/1.1 200 OK\r\n\r\n");
    socket.once("data", () => socket.end("HTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\n{}"));
  });
  const address = await serve(proxy);
  stubProxySettings({ HTTPS_PROXY: `http://${address}` });
  const { signal } = new AbortController();
  await expect(fetchResponse(`https://${address}`, { signal })).rejects.toThrow("failed");
});
