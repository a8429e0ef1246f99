import { NextRequest } from "next/server";
import { expect, it, vi } from "vitest";
import { sitemap } from "@/lib/site/sitemap";
import { proxy } from "@/proxy";

vi.mock("@/lib/content/languages", () => ({
  getLanguages: async () => ["zh"],
  courseLocale: async () => "zh",
}));
vi.mock("@/lib/content/store/built", () => ({
  openBuilt: () => ({ course: async () => ({ modules: [], tracks: [] }) }),
}));

const visit = (path: string) => proxy(new NextRequest(`http://localhost${path}`));

it.each([
  ["/", "/zh"],
  ["/enroll", "/zh/enroll"],
  ["/en", "/zh"],
  ["/en/labs/cluster?mission=outage", "/zh/labs/cluster?mission=outage"],
])("a course in Chinese redirects %s to %s", async (from, to) => {
  const { status, headers } = await visit(from);
  expect([status, headers.get("location")]).toEqual([307, `http://localhost${to}`]);
});

it("says that the redirect of a path without a language depends on the visitor", async () => {
  expect((await visit("/labs")).headers.get("vary")).toBe("Accept-Language, Cookie");
  expect((await visit("/zh/labs")).headers.get("vary")).toBeNull();
});

it("its sitemap has no English page", async () => {
  const xml = await sitemap(new Request("http://localhost/sitemap.xml"), false);
  expect(xml).toContain("<url><loc>http://localhost/zh/glossary</loc></url>");
  expect(xml).not.toContain("/en");
});

it("its sitemap has no path of a lab, even if it has the cluster", async () => {
  expect(await sitemap(new Request("http://localhost/sitemap.xml"), true)).not.toContain("/labs");
});
