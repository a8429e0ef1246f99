import { afterEach, expect, test } from "vitest";
import { siteUrl } from "@/lib/browser/site-url";
import { contentSecurityPolicy } from "@/lib/config/security-headers";
import { sharedRenderHeader } from "@/lib/server/page-cache/shared-render-header";
import type { Render } from "@/lib/server/render";
import { crawl } from "./crawl";
import { checkHostLimits } from "./host-limits";
import { createFileRenderer } from "./render-file";

afterEach(() => {
  globalThis.reconcileStaticSite = undefined;
});

const chunk = "/_next/static/chunks/a.js";

/** A page in the form that Next writes. Its payload is split in the middle of a URL. */
function nextPage(body: string, nonce: string, push = "self.__next_f.push"): string {
  const payload = `1:I[7,["${chunk}"]]\n2:"/_next/static/in-a-lesson.js</script>"\n`;
  const scripts = [payload.slice(0, 12), payload.slice(12)].map(
    (piece) =>
      `<script nonce="${nonce}">${push}(${JSON.stringify([1, piece]).replaceAll("<", "\\u003c")})</script>`,
  );
  return `<html><head><meta charSet="utf-8"/><script src="${chunk}"></script></head><body>${body}${scripts.join("")}</body></html>`;
}

/** Exports a site whose English home page has this body. */
async function exportWith(home: () => string, push?: string): Promise<Map<string, string>> {
  const render: Render = async (path, { [sharedRenderHeader]: nonce = "" }) => ({
    status: path.includes("missing") ? 404 : 200,
    headers: {
      "content-type": path.includes(".") ? "application/json" : "text/html",
      link: '</_next/static/a.woff2>; rel=preload; as="font"',
      "content-security-policy": contentSecurityPolicy(nonce, false),
    },
    body: Buffer.from(nextPage(path === "/en" ? home() : "", nonce, push)),
  });
  const files = new Map<string, string>();
  const assets = new Set([chunk.slice(1), "_next/static/a.woff2"]);
  const renderFile = createFileRenderer(render, assets, undefined);
  for await (const { file, content } of crawl(renderFile, assets, undefined))
    files.set(file, content.toString());
  return files;
}

test("whatever a page names is exported, with URLs relative to each page", async () => {
  const files = await exportWith(
    () => `<a href="${siteUrl("/en/new/page?a#b")}">${siteUrl("/en/data.json")}</a>`,
  );
  expect([...files.keys()]).toContain("en/data.json");
  expect(files.get("en/index.html")).toContain('href="../en/new/page/?a#b"');
  const page = files.get("en/new/page/index.html") ?? "";
  expect(page).toContain(`src="../../..${chunk}"`);
  expect(page).toContain(`[\\"../../..${chunk}\\"]`);
  expect(page).toContain('\\"/_next/static/in-a-lesson.js\\u003c/script>');
  expect(page).toContain('<link rel="preload" href="../../../_next/static/a.woff2"');
  expect(page).toMatch(/<meta http-equiv="Content-Security-Policy" content="[^"]*'sha256-/);
});

test.each([
  [() => '<a href="/en/labs">', "en/index.html refers to /en/labs, which is outside the export"],
  [() => '<img src="b.png">', "the export has no en/b.png"],
  [() => siteUrl("/en/sign-in?next=/en"), "/en/sign-in, which /en refers to, needs a server"],
  [() => siteUrl("/en/missing"), "/en/missing, which /en refers to, responded with status 404"],
  [() => '\n5:E{"digest":"1"}', "/en could not be rendered"],
])("a page that would not work stops the export (%#)", async (home, message) => {
  await expect(exportWith(home)).rejects.toThrow(message);
});

test("a change in Next's output stops the export", async () => {
  await expect(exportWith(() => "", "self.__other.push")).rejects.toThrow("no payload scripts");
});

test("the limits of GitHub Pages and Cloudflare Pages are checked", () => {
  const files = (count: number, bytes: number) =>
    Array.from({ length: count }, () => ({ file: "a.gif", bytes }));
  expect(checkHostLimits([...files(999, 1), ...files(1, 25 * 2 ** 20)])).toEqual([]);
  for (const count of [1_001, 20_000])
    expect(checkHostLimits(files(count, 1))).toEqual([expect.stringContaining("wrangler")]);
  expect(checkHostLimits(files(1, 25 * 2 ** 20 + 1))).toEqual([expect.stringContaining("a.gif")]);
  expect(checkHostLimits(files(20_001, 50_000))).toHaveLength(2);
});
