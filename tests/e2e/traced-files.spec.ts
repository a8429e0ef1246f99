import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { expect, test } from "@playwright/test";
import { messages } from "@/lib/i18n/messages";
import { root } from "@/scripts/launcher/root.mjs";

// Next copies every file that a path in server code could name. If that is build/, it reads there while other steps write, and the
// build fails now and then. This is no browser test, but these tests are the ones that run after the site is built.
test("the site's build takes along no files of the project but the database's", () => {
  test.skip(process.env.E2E_BASE_URL !== undefined, "the site was built elsewhere");
  const server = path.join(root, ".next", "server");
  const lists = readdirSync(server, { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".nft.json"))
    .map((name) => path.join(server, name));
  const traced = lists.flatMap((list) =>
    (JSON.parse(readFileSync(list, "utf8")) as { files: string[] }).files.map(
      (file) => path.relative(root, path.resolve(path.dirname(list), file)).split(path.sep)[0],
    ),
  );
  const expected = new Set([".next", "node_modules", "package.json", "prisma"]);
  expect(traced).toContain("node_modules");
  expect(
    [...new Set(traced)].filter((name = "") => !expected.has(name)),
    "A path in server code leads Next to these. Find the path.join, path.resolve or fs call that was added, and write /* turbopackIgnore: true */ before its first argument.",
  ).toEqual([]);
});

test("the built server has no compiler for lessons", () => {
  test.skip(process.env.E2E_BASE_URL !== undefined, "the site was built elsewhere");
  const packages = readdirSync(path.join(root, ".next", "standalone", "node_modules"));
  expect(
    packages.filter((name) => /esbuild|mermaid|shiki|katex/.test(name)),
    "Server code imports lib/content/store/live.ts outside a branch on NODE_ENV, which Next would have dropped.",
  ).toEqual([]);
});

test("the site links to a license for each package, font and WebAssembly program that it ships", async ({
  page,
}) => {
  test.skip(process.env.E2E_BASE_URL !== undefined, "the site was built elsewhere");
  await page.goto("/en/about");
  const link = page.getByRole("link", { name: messages.en.about.otherLicenses });
  const licenses = await (await page.request.get((await link.getAttribute("href"))!)).text();
  const files = [".next/standalone", "build/grader", "public"].flatMap((folder) =>
    readdirSync(path.join(root, folder), { recursive: true, encoding: "utf8" }).map((file) =>
      file.replaceAll(path.sep, "/"),
    ),
  );

  const packages = files.flatMap(
    (file) => /^node_modules\/((?:@[^/]+\/)?[^/]+)\/package\.json$/.exec(file)?.[1] ?? [],
  );
  expect(packages).toContain("next");
  expect(packages.filter((name) => !licenses.includes(`\n${name} `))).toEqual([]);

  // The start of a binary file's name, and the title of its license.
  const titles = Object.entries({
    "ibm-plex-mono": "@fontsource/ibm-plex-mono ",
    "ibm-plex-sans": "@fontsource-variable/ibm-plex-sans ",
    KaTeX_: "KaTeX's fonts",
    Geist: "The Geist font",
    codicon: "The Codicons font",
    quickjs: "The QuickJS-NG engine",
    schema_engine: "@prisma/schema-engine-wasm ",
    resvg: "dist/compiled/@vercel/og/LICENSE",
    yoga: "dist/compiled/@vercel/og/LICENSE",
  });
  const binaries = files.filter((file) => /\.(woff2?|[ot]tf|wasm)$/.test(file));
  const isLicensed = (file: string) =>
    titles.some(
      ([start, title]) => path.basename(file).startsWith(start) && licenses.includes(title),
    );
  expect(binaries).toContain("quickjs.wasm");
  expect(
    binaries.filter((file) => !isLicensed(file)),
    "Add the licenses of these files to scripts/build-tools/licenses.ts, and to this test.",
  ).toEqual([]);
});
