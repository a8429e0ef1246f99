import { once } from "node:events";
import { get, request, type Server } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { json, text } from "node:stream/consumers";
import { afterEach, expect, it } from "vitest";
import type { Exchange } from "./exchange";
import { listen, siteServer } from "./http";
import { handleFetchRoute } from "./fetch-adapter";

let server: Server | undefined;
afterEach(() => server?.close());

async function serve(answer: Exchange): Promise<string> {
  server = siteServer((incoming, outgoing) => handleFetchRoute(answer, incoming, outgoing), {
    trustProxy: false,
  });
  await listen(server, 0, "127.0.0.1");
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

it("an answer has the site's headers, and is compressed if it is large and the client accepts that", async () => {
  const large = JSON.stringify({ text: "调和".repeat(5_000) });
  const url = await serve(async (asked) => ({
    status: 200,
    headers: [["vary", "Cookie"]],
    body: asked.url.endsWith("/small") ? "{}" : large,
  }));
  const ask = async (path: string, accepted: string) => {
    const answer = await fetch(url + path, { headers: { "accept-encoding": accepted } });
    expect(Object.fromEntries(answer.headers)).toMatchObject({
      "x-frame-options": "SAMEORIGIN",
      "referrer-policy": "strict-origin-when-cross-origin",
    });
    return [
      answer.headers.get("content-encoding"),
      answer.headers.get("vary"),
      await answer.text(),
    ];
  };

  const vary = "Cookie, Accept-Encoding";
  expect(await ask("/large", "gzip, br")).toEqual(["br", vary, large]);
  expect(await ask("/large", "gzip")).toEqual(["gzip", vary, large]);
  expect(await ask("/large", "identity")).toEqual([null, vary, large]);
  expect(await ask("/small", "gzip")).toEqual([null, "Cookie", "{}"]);
});

it("a request arrives whole, and so does the answer, each cookie by itself", async () => {
  const url = await serve(async (asked) => {
    const headers = new Headers({ etag: '"7"' });
    headers.append("set-cookie", "a=1; Path=/");
    headers.append("set-cookie", "b=2; Expires=Tue, 01 Jan 2030 00:00:00 GMT");
    return Response.json(
      {
        method: asked.method,
        path: new URL(asked.url).pathname + new URL(asked.url).search,
        sent: await json(asked.body as AsyncIterable<Uint8Array>),
        ifMatch: asked.headers.get("if-match"),
        host: asked.headers.get("x-forwarded-host"),
        protocol: asked.headers.get("x-forwarded-proto"),
      },
      { status: 202, headers },
    );
  });
  const answer = await fetch(`${url}/api/drafts/raft-log?a=b`, {
    method: "PUT",
    headers: { "if-match": '"6"', "content-type": "application/json" },
    body: JSON.stringify({ text: "调和".repeat(50_000) }),
  });
  expect(answer.status).toBe(202);
  expect(answer.headers.get("etag")).toBe('"7"');
  expect(answer.headers.getSetCookie()).toHaveLength(2);
  expect(await answer.json()).toEqual({
    method: "PUT",
    path: "/api/drafts/raft-log?a=b",
    sent: { text: "调和".repeat(50_000) },
    ifMatch: '"6"',
    host: new URL(url).host,
    protocol: "http",
  });
});

it("events come as they happen, and the answer learns when nobody listens any more", async () => {
  let leave = () => undefined as void;
  const gone = new Promise<void>((resolve) => (leave = resolve));
  const url = await serve((asked) => {
    asked.signal.addEventListener("abort", () => leave());
    const stream = new ReadableStream<Uint8Array>({
      start: (controller) => controller.enqueue(new TextEncoder().encode("data: first\n\n")),
    });
    return Promise.resolve(
      new Response(stream, { headers: { "content-type": "text/event-stream; charset=utf-8" } }),
    );
  });
  const asked = get(url);
  const [answer] = (await once(asked, "response")) as [AsyncIterable<Buffer>];
  for await (const chunk of answer) {
    expect(chunk.toString()).toBe("data: first\n\n");
    break;
  }
  asked.destroy();
  await gone;
});

it("somebody who leaves in the middle of what they send harms nobody", async () => {
  const url = await serve(async (asked) => ({
    status: 200,
    headers: [],
    body: await text(asked.body as AsyncIterable<Uint8Array>).catch(() => "cut"),
  }));
  const cut = request(url, { method: "POST", headers: { "content-length": "1000" } });
  cut.on("error", () => undefined);
  cut.write("half");
  await once(server as Server, "request");
  cut.destroy();
  expect(await (await fetch(url, { method: "POST", body: "whole" })).text()).toBe("whole");
});

it("a connection serves the next request after a body that was refused halfway", async () => {
  const url = await serve(async ({ body }) => {
    for await (const _chunk of body as AsyncIterable<Uint8Array>) break;
    return { status: 413, headers: [], body: "" };
  });
  const socket = connect(Number(new URL(url).port), "127.0.0.1");
  const head = "POST / HTTP/1.1\r\nhost: site\r\ncontent-length: 1000000\r\n\r\n";
  socket.write(head + "x".repeat(1_000_000));
  socket.write("GET / HTTP/1.1\r\nhost: site\r\nconnection: close\r\n\r\n");
  expect((await text(socket)).match(/HTTP\/1.1 413/g)).toHaveLength(2);
});
