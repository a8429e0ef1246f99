import type { IncomingMessage, Server, ServerResponse } from "node:http";
import { request as ask } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { brotliDecompressSync, gunzipSync } from "node:zlib";
import { afterEach, expect, test, vi } from "vitest";
import { contentSecurityPolicy } from "@/lib/config/security-headers";
import { sharedRenderHeader } from "./shared-render-header";
import { listen, siteServer } from "../http";
import { renderer } from "../render";
import { concurrentRenders, withPageCache } from "./page-cache";

const open: Server[] = [];
afterEach(() => open.splice(0).forEach((server) => server.close()));

/** A site that writes pages as ours does, and notes what it is asked. */
async function start(
  answer: (request: IncomingMessage, response: ServerResponse) => void = () => undefined,
  configured?: string,
) {
  const asked: { url: string; cookie?: string; everybody: boolean }[] = [];
  const site = async (request: IncomingMessage, response: ServerResponse) => {
    const { url = "", headers } = request;
    const nonce = (headers[sharedRenderHeader] as string | undefined) ?? "own";
    asked.push({
      url,
      everybody: sharedRenderHeader in headers,
      ...(headers.cookie && { cookie: headers.cookie }),
    });
    response.setHeader("content-type", headers.rsc ? "text/x-component" : "text/html");
    response.setHeader("content-security-policy", contentSecurityPolicy(nonce, false));
    response.setHeader("link", `<http://${headers.host}${url}>; rel="alternate"`);
    answer(request, response);
    response.write(`<p>${url}</p><script nonce="${nonce}">alert(1)</script>`);
    response.end(`<script nonce="${nonce}" src="/x.js"></script><script>injected()</script>`);
  };
  const server = siteServer(withPageCache(site, configured), { trustProxy: false });
  open.push(server);
  await listen(server, 0, "127.0.0.1");
  const { port } = server.address() as AddressInfo;
  const get = (path: string, headers: Record<string, string> = {}, method = "GET") =>
    new Promise<{ status?: number; headers: IncomingMessage["headers"]; body: Buffer }>(
      (resolve, reject) =>
        ask({ port, path, headers, method })
          .on("response", (response) => {
            buffer(response).then(
              (body) =>
                resolve({ status: response.statusCode ?? 0, headers: response.headers, body }),
              reject,
            );
          })
          .on("error", reject)
          .end(),
    );
  return { asked, get };
}

test("a page of the course is rendered once, for everybody, in each form that browsers take", async () => {
  const { asked, get } = await start();
  const plain = await get("/en/learn/raft-log?from=mail", {
    cookie: "next-auth.session-token=ada",
  });
  expect(plain.body.toString()).toContain("<p>/en/learn/raft-log</p>");
  const br = await get("/en/learn/raft-log", { "accept-encoding": "gzip, br" });
  expect(br.headers["content-encoding"]).toBe("br");
  expect(brotliDecompressSync(br.body)).toEqual(plain.body);
  const gzip = await get("/en/learn/raft-log", { "accept-encoding": "gzip" });
  expect(gunzipSync(gzip.body)).toEqual(plain.body);
  const head = await get("/en/learn/raft-log", {}, "HEAD");
  expect(head.headers["content-length"]).toBe(String(plain.body.length));
  expect(head.body.length).toBe(0);
  expect(asked).toEqual([{ url: "/en/learn/raft-log", everybody: true }]);
});

test("its policy admits the framework's scripts by their hashes, and no other inline script", async () => {
  const { get } = await start();
  const { headers, body } = await get("/en");
  expect(headers["content-security-policy"]).toContain(
    "script-src 'self' 'sha256-bhHHL3z2vDgxUt0W3dWQOrprscmda2Y5pLsLg4GF+pI=';",
  );
  expect(body.toString()).toContain('<script nonce="">alert(1)</script>');
});

test.each([
  ["/_reconcile/sandbox/1/compiler.js", undefined, "Accept-Encoding"],
  ["/en/labs", "rsc", "rsc, Accept-Encoding"],
  ["/_next/static/chunks/1.js", "Accept-Encoding", "Accept-Encoding"],
])("every response for %s varies by encoding", async (path, fromSite, expected) => {
  const { get } = await start((_, response) => fromSite && response.setHeader("vary", fromSite));
  const plain = await get(path);
  const responses = [
    plain,
    await get(path, { "accept-encoding": "br" }),
    await get(path, {}, "HEAD"),
    await get(path, { "if-none-match": plain.headers.etag ?? "" }),
  ];
  for (const { headers } of responses) expect(headers.vary).toBe(expected);
});

test("a browser that has the page gets it once", async () => {
  const { get } = await start();
  const { headers } = await get("/zh/labs");
  const again = await get("/zh/labs", { "if-none-match": headers.etag ?? "" });
  expect([again.status, again.body.length]).toEqual([304, 0]);
  expect((await get("/zh/labs", { "if-none-match": '"other"' })).status).toBe(200);
});

test("a browser that has another page open gets the whole payload, kept apart from the page", async () => {
  const { asked, get } = await start();
  const soft = { rsc: "1", "next-router-state-tree": "mine", "next-url": "/en" };
  const payload = await get("/en/labs/queue?_rsc=abc", soft);
  expect(payload.headers["content-type"]).toBe("text/x-component");
  expect((await get("/en/labs/queue")).headers["content-type"]).toBe("text/html");
  await get("/en/labs/queue?_rsc=def", soft);
  expect(asked.map(({ url }) => url)).toEqual(["/en/labs/queue?_rsc", "/en/labs/queue"]);
});

test("what a reader asked for stays theirs: the site's address and cookies", async () => {
  const { get } = await start();
  const first = await get("/zh/about", { host: "learn.test", cookie: "locale=en" });
  expect(first.headers.link).toBe('<http://learn.test/zh/about>; rel="alternate"');
  expect(first.headers["set-cookie"]).toEqual([expect.stringMatching(/^locale=zh; .*Path=\/; /)]);
  const second = await get("/zh/about", {
    "x-forwarded-host": "other.test",
    "x-forwarded-proto": "https",
    cookie: "locale=zh; __Secure-next-auth.session-token=ada",
  });
  expect(second.headers.link).toBe('<https://other.test/zh/about>; rel="alternate"');
  expect(second.headers["set-cookie"]).toEqual([
    expect.stringMatching(/^reader=[\w-]{16}; .*; Secure\b/),
  ]);
  const configured = await start(undefined, "https://learn.example.org");
  expect((await configured.get("/en")).headers.link).toContain("<https://learn.example.org/en>");
});

test("scripts and styles are read once, and keep what the site says of them", async () => {
  const { asked, get } = await start((_request, response) => {
    response.setHeader("cache-control", "public, max-age=31536000, immutable");
    response.setHeader("last-modified", "Mon, 21 Dec 2026 08:41:49 GMT");
  });
  const script = "/_next/static/chunks/1x6i66k.js";
  for (let i = 0; i < 2; i++) {
    const { headers, body } = await get(script, { "accept-encoding": "br", cookie: "a=b" });
    expect(brotliDecompressSync(body).toString()).toContain(script);
    expect(headers["cache-control"]).toBe("public, max-age=31536000, immutable");
    expect([headers["last-modified"], headers["set-cookie"]]).toEqual([undefined, undefined]);
  }
  expect(asked).toEqual([{ url: script, everybody: false }]);
});

test.each([
  "/",
  "/_next/static/../x.js",
  "/_next/static/media/plex.woff2",
  "/_reconcile/labs/queue/1x6i66k.mistakes.json",

  "/en/",
  "/en/progress",
  "/en/settings",
  "/api/viewer",
  "/en/labs/queue/solution",
  "/fr",
  "/en/learn/A%20b",
])("%s is answered by the site itself each time", async (path) => {
  const { asked, get } = await start();
  for (let i = 0; i < 2; i++) await get(path, { cookie: "a=b", [sharedRenderHeader]: "forged" });
  expect(asked).toEqual([
    { url: path, cookie: "a=b", everybody: false },
    { url: path, cookie: "a=b", everybody: false },
  ]);
});

test("a page that is not there, or failed, is kept for nobody", async () => {
  let status = 404;
  const { asked, get } = await start((_request, response) => {
    response.statusCode = status;
  });
  expect((await get("/en/learn/none")).status).toBe(404);
  status = 500;
  expect((await get("/en/learn/none")).status).toBe(500);
  // Once for everybody, and once more for the one who asked.
  expect(asked.map(({ everybody }) => everybody)).toEqual([true, true, false]);
  status = 200;
  expect((await get("/en/learn/none")).status).toBe(200);
});

test.each([
  ["payload", '1:"$Sreact.fragment"\na:E{"digest":"2636947232"}\n', { rsc: "1" }],
  ["page", '<script>self.__next_f.push([1,"b:null\\na:E{\\"digest\\":\\"263\\"}"])</script>', {}],
])(
  "a %s that says in the middle that it failed is kept for nobody",
  async (_what, said, headers) => {
    let failed = true;
    const { asked, get } = await start((_request, response) => {
      if (failed) response.write(said);
    });
    expect((await get("/en/about", headers)).body.toString()).toContain(said);
    failed = false;
    for (let i = 0; i < 2; i++)
      expect((await get("/en/about", headers)).body.toString()).not.toContain(said);
    expect(asked.length).toBe(2);
  },
);

test("a page whose rendering breaks off is left to the site, and the log says so", async () => {
  const log = vi.spyOn(console, "error").mockImplementation(() => undefined);
  const { get } = await start((request, response) => {
    if (sharedRenderHeader in request.headers) response.destroy();
  });
  expect((await get("/en")).body.toString()).toContain("<p>/en</p>");
  expect(log).toHaveBeenCalledWith(
    "/en could not be rendered for the page cache:",
    expect.any(Error),
  );
  log.mockRestore();
});

test("few uncached pages are rendered at once, and a cached page does not wait for them", async () => {
  const rendering: (() => void)[] = [];
  let holding = false;
  const site = async (_: IncomingMessage, response: ServerResponse) => {
    if (holding) await new Promise<void>((resolve) => rendering.push(resolve));
    response.end("a page");
  };
  const get = renderer(withPageCache(site, undefined));
  await get("/en", {});
  holding = true;
  const uncached = Array.from({ length: 10 }, (_, n) => get(`/en/learn/lesson-${n}`, {}));
  await expect.poll(() => rendering.length).toBeGreaterThanOrEqual(concurrentRenders);
  expect((await get("/en", {})).status).toBe(200);
  expect(rendering).toHaveLength(concurrentRenders);
  holding = false;
  for (const finish of rendering) finish();
  for (const page of uncached) expect((await page).body.toString()).toBe("a page");
});
