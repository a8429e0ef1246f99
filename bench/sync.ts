/**
 * A browser sends an account's items to the built site, and a new browser fetches them:
 * `sync [megabytes=47] [database]`. It does so with a few large items, with many small ones, and with a
 * tenth of those. The floor moves the same texts between IndexedDB and SQLite, without versions or checks.
 */
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import path from "node:path";
import { build } from "esbuild";
import { launchChromium } from "@/scripts/dev-tools/chromium";
import { onEachSite, sizes } from "./hosting/site";
import type { Person } from "./load/people";
import { createFloorServer } from "./sync/floor-server";
import type { Account, steps } from "./sync/in-page";
import { printTable, type Row } from "./table";

// With their escapes and versions, the items of the default size nearly fill an account.
const [megabytes = 47] = sizes;
const accounts = [
  { count: 20, characters: megabytes * 50_000 },
  { count: megabytes * 20, characters: 4_800 },
  { count: megabytes * 200, characters: 4_800 },
];

const { outputFiles } = await build({
  entryPoints: [path.join(import.meta.dirname, "sync", "in-page.ts")],
  bundle: true,
  globalName: "bench",
  banner: { js: "var process = { env: {} };" },
  write: false,
});
const browser = await launchChromium();

/** Runs a step in a new browser, on a page of the site that has no scripts of its own. */
async function time(step: keyof typeof steps, url: string, { cookie }: Person, account: Account) {
  const context = await browser.newContext();
  const cookies = cookie.split("; ").map((pair) => pair.split("="));
  await context.addCookies(cookies.map(([name = "", value = ""]) => ({ name, value, url })));
  const page = await context.newPage();
  await page.goto(`${url}/api/healthz`);
  const script = `${outputFiles[0]!.text}; bench.steps.${step}(${JSON.stringify(account)})`;
  return page.evaluate<number>(script).finally(() => context.close());
}

try {
  await onEachSite(accounts.length, async (site) => {
    const { url } = await site.start({ WEB_PROCESSES: "1" });
    await fetch(`${url}/api/readyz`);
    const rows: Row[] = [];
    for (const [n, size] of accounts.entries()) {
      const person = site.people[n]!;
      const account = { ...size, owner: person.id };
      const floor = await createFloorServer(path.join(site.dataDir, `floor-${n}.db`));
      await once(floor.listen(0, "127.0.0.1"), "listening");
      const floorUrl = `http://127.0.0.1:${(floor.address() as AddressInfo).port}`;

      for (const step of ["upload", "download"] as const) {
        const ms = await time(step, url, person, account);
        const floorMs = await time(`${step}Floor`, floorUrl, person, account);
        rows.push({
          what: `${step} of ${size.count} items of ${size.characters / 1000} kB / its floor`,
          figure: `${ms.toFixed(0)} ms / ${floorMs.toFixed(0)} ms = ${(ms / floorMs).toFixed(2)}`,
          goal: "≤ 2",
        });
      }
      floor.close();
    }
    printTable(rows);
  });
} finally {
  await browser.close();
}
