import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { brotliCompressSync } from "node:zlib";
import { expect, it, onTestFinished, vi } from "vitest";
import { writeFileAtomic } from "@/lib/files";
import { withCompressedCopies, withCourseFiles } from "./course-files";

async function startSite({ isPrivate = false } = {}) {
  const root = mkdtempSync(path.join(tmpdir(), "course-files-"));
  vi.stubEnv("RECONCILE_ROOT", root);
  const builtIn = path.join(root, "built-in");
  const next = withCourseFiles(
    async (_request, response) => void response.end("from Next"),
    builtIn,
    isPrivate,
  );
  const handler = withCompressedCopies(next, builtIn, isPrivate);
  const server = createServer((request, response) => void handler(request, response));
  onTestFinished(() => {
    server.close();
    vi.unstubAllEnvs();
    rmSync(root, { recursive: true });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  return {
    write: (file: string, content: string | Buffer) =>
      writeFileAtomic(path.join(root, file), content),
    get: (file: string, headers = {}) => fetch(`http://127.0.0.1:${port}${file}`, { headers }),
  };
}

it("sends a course's SVG with a policy that blocks its scripts", async () => {
  const { write, get } = await startSite();
  write("public/_reconcile/images/logo.svg", "<svg><script>alert(1)</script></svg>");

  const response = await get("/_reconcile/images/logo.svg");
  expect(await response.text()).toContain("<svg>");
  expect(Object.fromEntries(response.headers)).toMatchObject({
    "content-security-policy": expect.stringMatching(/^default-src 'none';.* sandbox$/),
    "x-content-type-options": "nosniff",
    "cache-control": "public, max-age=31536000, immutable",
  });
});

it("sends a file with a Chinese name, but decodes no dot or slash", async () => {
  const { write, get } = await startSite();
  write("public/_reconcile/files/1/第一讲-讲义.pdf", "slides");
  write("public/other.txt", "other");

  expect(await (await get("/_reconcile/files/1/第一讲-讲义.pdf")).text()).toBe("slides");
  expect(await (await get("/_reconcile/%2E%2E%2Fother.txt")).text()).toBe("from Next");
  expect((await get("/_reconcile/files/1/%E7.pdf")).status).toBe(404);
});

it("compresses the hints, which the page cache leaves out", async () => {
  const { write, get } = await startSite();
  const hints = Array.from({ length: 500 }, () => "a hint");
  write("public/_reconcile/labs/queue/1.mistakes.json", JSON.stringify(hints));

  const response = await get("/_reconcile/labs/queue/1.mistakes.json");
  expect([response.headers.get("content-encoding"), await response.json()]).toEqual([
    "gzip",
    hints,
  ]);
});

it("says that a range varies by encoding, because the whole file may be compressed", async () => {
  const { write, get } = await startSite();
  write("public/_reconcile/labs/queue/1.js", "tests");
  const { status, headers } = await get("/_reconcile/labs/queue/1.js", { range: "bytes=0-1" });
  expect([status, headers.get("vary")]).toEqual([206, "Accept-Encoding"]);
});

it("lets nobody cache a missing file, and prefers the project's copy once there is one", async () => {
  const { write, get } = await startSite();
  const file = "/_reconcile/labs/queue/1.mistakes.json";
  const missing = await get(file);
  expect([missing.status, missing.headers.get("cache-control")]).toEqual([404, "no-store"]);

  write(`built-in${file}`, "[]");
  expect(await (await get(file)).text()).toBe("from Next");
  write(`public${file}`, "[1]");
  expect(await (await get(file)).text()).toBe("[1]");
});

it.each(["public", "built-in"])(
  "lets no shared cache keep a private site's file from the folder %s",
  async (folder) => {
    const { write, get } = await startSite({ isPrivate: true });
    write(`${folder}/_reconcile/labs/queue/1.js`, "tests");

    const response = await get("/_reconcile/labs/queue/1.js");
    expect(await response.text()).toBe("tests");
    expect(response.headers.get("cache-control")).toBe("private, max-age=31536000, immutable");
  },
);

it.each([
  ["public", false, "public, max-age=31536000, immutable"],
  ["built-in", true, "private, max-age=31536000, immutable"],
])("sends a Brotli copy from %s to a client that accepts it", async (folder, isPrivate, policy) => {
  const { write, get } = await startSite({ isPrivate });
  const file = "/_reconcile/monaco/1/monaco.js";
  const brotli = { "accept-encoding": "gzip, br" };
  const read = async (headers: object) => (await get(file, headers)).text();
  write(`public${file}`, "plain");
  expect(await read(brotli)).toBe("plain");

  write(`${folder}${file}.br`, brotliCompressSync("copy"));
  const response = await get(file, brotli);
  expect(await response.text()).toBe("copy");
  expect(Object.fromEntries(response.headers)).toMatchObject({
    "cache-control": policy,
    "content-type": "text/javascript; charset=utf-8",
    vary: "Accept-Encoding",
  });
  expect(await read({ "accept-encoding": "gzip" })).toBe("plain");
  expect(await read({ ...brotli, range: "bytes=0-1" })).toBe("pl");
});
