// @isolated
import { once } from "node:events";
import { readdirSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import path from "node:path";
import { gzipSync } from "node:zlib";
import { expect, it, onTestFinished } from "vitest";
import { startProxy, stubProxySettings } from "@/tests/helpers/proxy";
import { notesWith, picture, unconvertedIn } from "../testing";
import { downloadImages, downloadLimits } from "./remote-images";

const drawIo = `<svg xmlns="http://www.w3.org/2000/svg" content="${"x".repeat(2000)}"></svg>`;

async function imageServer() {
  const requests: string[] = [];
  const server = createServer(({ url = "", headers }, response) => {
    const isFirst = !requests.includes(url);
    requests.push(url);
    if (!headers["user-agent"]?.startsWith("Reconcile")) {
      response.writeHead(403).end();
    } else if (url === "/busy") {
      response.writeHead(isFirst ? 429 : 200, { "retry-after": "0" }).end(picture);
    } else if (url === "/closed") {
      response.writeHead(429, { "retry-after": "3600" }).end();
    } else if (url === "/loop") {
      response.writeHead(302, { location: url }).end();
    } else if (url === "/draw.io") {
      response.writeHead(200, { "content-encoding": "gzip" }).end(gzipSync(drawIo));
    } else if (url === "/moved") {
      response.writeHead(302, { location: "/a.png" }).end();
    } else if (url === "/page") {
      response
        .writeHead(200, { "content-type": "text/html" })
        .end(`<!DOCTYPE html>${picture}<p>Sign in`);
    } else if (url === "/large") {
      response.end(picture.padEnd(2000));
    } else if (url === "/stalls") {
      response.write("<svg");
    } else if (url.startsWith("/a.png")) {
      response.end(picture);
    } else {
      response.writeHead(404).end();
    }
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => void server.close().closeAllConnections());
  return { requests, base: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
}

it("copies the images that readers see, only with the flag, and only once", async () => {
  const { base, requests } = await imageServer();
  const { run, body, course } = notesWith({
    "a.md": `![a](${base}/a.png?v=1) <img src="${base}/moved">\n\n![b](${base}/gone)\n\n<!-- ![c](${base}/secret) --> [d](${base}/link)`,
  });
  expect(unconvertedIn(await run())).toEqual([
    "1 image-remote",
    "1 image-remote",
    "3 image-remote",
  ]);
  expect(requests).toEqual([]);

  const { unconverted } = await run(".", { downloads: downloadLimits });
  expect(unconverted).toMatchObject([
    { line: 3, kind: "download", detail: `${base}/gone  HTTP 404` },
  ]);
  const text = body("a");
  expect(text).toMatch(/^!\[a\]\(a-\w{8}\.svg\) <img src="moved-\w{8}\.svg">/);

  await run();
  await run(".", { downloads: downloadLimits });
  expect(body("a")).toBe(text);
  expect(readdirSync(path.join(course, "content/notes/a"))).toHaveLength(3);
  expect(requests.sort()).toEqual(["/a.png", "/a.png?v=1", "/gone", "/gone", "/moved"]);
});

it.each([
  ["/large", { bytes: 1000 }, "> 1000 B"],
  ["/large", { bytesInAll: 500 }, "> 500 B"],
  ["/stalls", { seconds: 0.05 }, "> 0.05 s"],
  ["/draw.io", { bytes: 1000 }, "> 1000 B"],
  ["/closed", {}, "HTTP 429"],
  ["/loop", {}, "HTTP 302"],
  ["/page", {}, "text/html"],
])("refuses %s with the limits %j", async (url, limits, reason) => {
  const { base } = await imageServer();
  expect([
    ...(await downloadImages([base + url], { ...downloadLimits, ...limits })).values(),
  ]).toEqual([reason]);
});

it.each(["/moved", "/busy", "/draw.io"])("downloads %s through the proxy", async (url) => {
  const { base, requests } = await imageServer();
  const proxy = await startProxy(base);
  stubProxySettings({ HTTP_PROXY: proxy.url });
  const downloads = await downloadImages([base + url], downloadLimits);
  expect(downloads.get(base + url)).toMatchObject({ type: "svg" });
  expect(proxy.seen).toEqual(requests.map((each) => `GET ${base}${each}`));
});
