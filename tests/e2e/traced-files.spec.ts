import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { expect, test } from "@playwright/test";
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
