import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { withCourseFiles } from "./course-files";

it("sends a course's SVG with a policy that blocks its scripts", async () => {
  const root = mkdtempSync(path.join(tmpdir(), "course-files-"));
  const images = path.join(root, "public/_reconcile/images");
  mkdirSync(images, { recursive: true });
  writeFileSync(path.join(images, "logo.svg"), "<svg><script>alert(1)</script></svg>");
  vi.stubEnv("RECONCILE_ROOT", root);
  const handler = withCourseFiles(
    async (_request, response) => void response.writeHead(404).end(),
    path.join(root, "built-in"),
  );
  const server = createServer((request, response) => void handler(request, response));
  onTestFinished(() => {
    server.close();
    vi.unstubAllEnvs();
    rmSync(root, { recursive: true });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");

  const { port } = server.address() as AddressInfo;
  const response = await fetch(`http://127.0.0.1:${port}/_reconcile/images/logo.svg`);
  expect(await response.text()).toContain("<svg>");
  expect(Object.fromEntries(response.headers)).toMatchObject({
    "content-security-policy": expect.stringMatching(/^default-src 'none';.* sandbox$/),
    "x-content-type-options": "nosniff",
    "cache-control": "public, max-age=31536000, immutable",
  });
});
