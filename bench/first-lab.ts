/**
 * `npm run bench -- first-lab [rounds] [checkout] [--gzip] [--requests] [--page=/zh/labs/kubelet]`:
 * the bytes and the time that a student's first lab takes at 5 Mbit/s, with an empty cache. Needs a
 * build. Given the path of another built checkout, it alternates between the two and prints ratios.
 *
 * `--gzip` measures a site on plain HTTP, where browsers don't accept Brotli. `--requests` lists
 * the requests of each checkout's last visit.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { parseArgs } from "node:util";
import { median, sum } from "d3-array";
import { launchChromium } from "@/scripts/dev-tools/chromium";
import { root } from "@/scripts/launcher/root.mjs";
import { OwnServer } from "../tests/e2e/helpers/own-server";
import { type Visit, visitLab } from "./first-lab/visit";
import { printTable, type Row } from "./table";

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    gzip: { type: "boolean" },
    requests: { type: "boolean" },
    page: { type: "string", default: "/en/labs/workqueue" },
  },
});
const [rounds = "3", other] = positionals;
const encoding = options.gzip && { encoding: "gzip" };
const slow = { bitsPerSecond: 5_000_000, roundTripMs: 20, ...encoding };
const unlimited = { bitsPerSecond: Infinity, roundTripMs: 0, ...encoding };

const dataDirs = mkdtempSync(path.join(tmpdir(), "reconcile bench "));
const sides: { server: OwnServer; address: URL; visits: Visit[] }[] = [];
const browser = await launchChromium();
try {
  for (const checkout of other ? [root, path.resolve(other)] : [root]) {
    const dataDir = mkdtempSync(path.join(dataDirs, "site "));
    const server = await OwnServer.start(dataDir, undefined, {}, checkout);
    const address = new URL(options.page, server.url);
    sides.push({ server, address, visits: [] });
    // Another student has been here before, so the server's caches are warm.
    await visitLab(browser, address, unlimited);
  }
  for (let round = 0; round < Number(rounds); round++)
    for (const { address, visits } of sides) visits.push(await visitLab(browser, address, slow));
} finally {
  await browser.close();
  await Promise.all(sides.map(({ server }) => server.stop()));
  rmSync(dataDirs, { recursive: true, force: true });
}

if (options.requests) for (const { visits } of sides) printRequests(visits.at(-1)!);
printTable([
  compare("MB before the editor", ({ editor }) => editor.bytes / 1e6),
  compare("seconds to the editor", ({ editor }) => editor.ms / 1e3),
  compare("MB before the first result", ({ result }) => result.bytes / 1e6, "0.5"),
  compare("seconds to the first result", ({ result }) => result.ms / 1e3, "0.6"),
  compare("seconds to the first type error", ({ types }) => types.ms / 1e3),
  compare("MB in all", ({ transfers }) => sum(transfers, ({ bytes }) => bytes) / 1e6, "0.8"),
]);

function compare(what: string, read: (visit: Visit) => number, goal?: string): Row {
  const [here = Number.NaN, there] = sides.map(({ visits }) => median(visits, read));
  if (there === undefined) return { what, figure: here.toFixed(2) };
  const figure = `${here.toFixed(2)} / ${there.toFixed(2)} = ${(here / there).toFixed(2)}`;
  return { what, figure, goal };
}

function printRequests({ transfers }: Visit): void {
  printTable(
    transfers.map(({ path: file, bytes, start, end }) => ({
      what: `${start.toFixed(0).padStart(5)} – ${end?.toFixed(0).padStart(5)} ms  ${file}`,
      figure: `${(bytes / 1000).toFixed(1)} kB`,
    })),
  );
  console.log();
}
