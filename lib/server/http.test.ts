import type { Server } from "node:http";
import { createServer, type AddressInfo } from "node:net";
import { duplexPair } from "node:stream";
import { setImmediate as nextIteration } from "node:timers/promises";
import { afterEach, expect, test, vi } from "vitest";
import { listen, siteServer } from "./http";
import { requestsPerIteration } from "./pace-requests";

const open: Server[] = [];
afterEach(() => open.splice(0).forEach((server) => server.close()));

async function start(...options: Parameters<typeof siteServer>): Promise<string> {
  const server = siteServer(...options);
  open.push(server);
  await listen(server, 0, "127.0.0.1");
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

async function seen(trustProxy: boolean): Promise<Record<string, string>> {
  const address = await start(
    async (request, response) => {
      response.end(JSON.stringify(request.headers));
    },
    { trustProxy },
  );
  const headers = { "x-forwarded-for": "1.2.3.4, 5.6.7.8", "x-other": "stays" };
  return (await (await fetch(address, { headers })).json()) as Record<string, string>;
}

test("what a client says of its address is dropped, and nothing else", async () => {
  const headers = await seen(false);
  expect(headers["x-forwarded-for"]).toBeUndefined();
  expect(headers["x-other"]).toBe("stays");
});

test("what a trusted proxy says of a client's address stays", async () => {
  expect(await seen(true)).toMatchObject({
    "x-forwarded-for": "1.2.3.4, 5.6.7.8",
    "x-other": "stays",
  });
});

test("a request that cannot be answered gets a 500, and the server goes on", async () => {
  const log = vi.spyOn(console, "error").mockImplementation(() => undefined);
  const address = await start(
    async (request, response) => {
      if (request.url === "/broken") throw new Error("broken");
      response.end("whole");
    },
    { trustProxy: false },
  );
  expect((await fetch(`${address}/broken`)).status).toBe(500);
  expect(await (await fetch(address)).text()).toBe("whole");
  expect(log).toHaveBeenCalledWith(
    "request failed",
    { requestId: expect.any(String), method: "GET", path: "/broken" },
    expect.any(Error),
  );
  log.mockRestore();
});

test("a port that is taken is named, with what to do", async () => {
  const holder = createServer();
  const port = await new Promise<number>((resolve) =>
    holder.listen(0, "127.0.0.1", () => resolve((holder.address() as AddressInfo).port)),
  );
  await expect(
    listen(
      siteServer(async () => undefined, { trustProxy: false }),
      port,
      "127.0.0.1",
    ),
  ).rejects.toThrow(`Port ${port} is already in use. Stop what uses it, or set PORT`);
  holder.close();
});

test("idle connections stay open longer than a proxy keeps them", async () => {
  const address = await start(async (_request, response) => void response.end(), {
    trustProxy: false,
  });
  expect((await fetch(address)).headers.get("keep-alive")).toBe("timeout=75");
});

/** Gives the server an in-memory connection with these bytes waiting on it. */
function connectionWith(server: Server, bytes: string): void {
  const [client, socket] = duplexPair();
  server.emit("connection", socket);
  client.resume().write(bytes);
}

const get = "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n";

/** A server that counts the requests that it has read, and those that it has started to answer. */
function countingServer(): { server: Server; count: { read: number; started: number } } {
  const count = { read: 0, started: 0 };
  const server = siteServer(
    async (_, response) => {
      count.started += 1;
      response.end();
    },
    { trustProxy: false },
  );
  return { server: server.on("request", () => (count.read += 1)), count };
}

test("a burst of requests is spread over several iterations of the event loop", async () => {
  const { server, count } = countingServer();
  for (let n = 0; n < 50; n++) connectionWith(server, get);
  await nextIteration();
  expect(count.read).toBe(50);
  await nextIteration();
  expect(count.started).toBeLessThanOrEqual(2 * requestsPerIteration);
  await expect.poll(() => count.started).toBe(50);
});

test("a client that pipelines requests cannot make more than one of them wait", async () => {
  const { server, count } = countingServer();
  connectionWith(server, get.repeat(50));
  await nextIteration();
  expect(count.read).toBe(50);
  expect(count.started).toBeGreaterThanOrEqual(49);
});

test.each([
  ["/zh/learn/%E5%B7", "/zh/learn/%EF%BF%BD"],
  ["/en/labs/100%/files?name=%E5", "/en/labs/%EF%BF%BD/files?name=%E5"],
  ["/zh/learn/%E5%B7%A5%2F?q=%", "/zh/learn/%E5%B7%A5%2F?q=%"],
])("the site is asked for %s with a path that it can decode", async (sent, received) => {
  const address = await start(async (request, response) => void response.end(request.url), {
    trustProxy: false,
  });
  expect(await (await fetch(address + sent)).text()).toBe(received);
});
