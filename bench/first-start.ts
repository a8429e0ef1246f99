/**
 * The first `npm start` of a fresh clone, with an empty npm cache: `npm run bench -- first-start [<other checkout>]`.
 * It clones the last commit of this checkout, and of the other one for comparison. It needs the npm registry.
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { finished, startNode, stopChild } from "@/scripts/launcher/children.mjs";
import { freePort } from "@/scripts/shared/free-port";
import { isRunning } from "@/scripts/shared/site/releases";
import { root } from "@/scripts/launcher/root.mjs";
import { printTable } from "./table";

/** A first visitor opens these pages, one after the other. */
const visit = {
  "home page": "/en",
  "then a lesson": "/en/learn/workqueue",
  "then a lab": "/en/labs/workqueue",
};

const [other] = process.argv.slice(2);
const theirs = other && (await firstStart(path.resolve(process.env.INIT_CWD ?? ".", other)));
const ours = await firstStart(root);
printTable(
  [...ours].map(([what, seconds]) => {
    const before = theirs ? theirs.get(what) : undefined;
    const ratio = before ? ` / ${before.toFixed(0)} s = ${(seconds / before).toFixed(2)}` : "";
    return { what: `npm start → ${what}`, figure: `${seconds.toFixed(0)} s${ratio}` };
  }),
);

/** The seconds from the command to each page of the visit, and to the end of the build. */
async function firstStart(checkout: string): Promise<Map<string, number>> {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile-first-start-"));
  const clone = path.join(folder, "clone");
  execFileSync("git", ["clone", "--quiet", checkout, clone]);
  const port = await freePort();
  const started = performance.now();
  const times = new Map<string, number>();
  const reached = (what: string) => times.set(what, (performance.now() - started) / 1000);
  const site = startNode(["scripts/reconcile.mjs", "start"], {
    cwd: clone,
    stdio: ["ignore", "ignore", "inherit"],
    env: {
      ...process.env,
      HOST: "127.0.0.1",
      PORT: String(port),
      npm_config_cache: path.join(folder, "npm-cache"),
    },
  });
  let hasEnded = false;
  const ended = finished(site).then(() => (hasEnded = true));
  const open = async (page: string): Promise<void> => {
    for (; !hasEnded; await setTimeout(250)) {
      const response = await fetch(`http://127.0.0.1:${port}${page}`).catch(() => undefined);
      if (response?.ok) return void (await response.text());
      if (response) throw new Error(`${page} answered ${response.status}.`);
    }
    throw new Error(`npm start ended before it served ${page} (see above).`);
  };
  try {
    for (const [what, page] of Object.entries(visit)) {
      await open(page);
      reached(what);
    }
    while (isRunning(clone, "build")) await setTimeout(250);
    reached("nothing left to build");
    return times;
  } finally {
    stopChild(site);
    await ended;
    rmSync(folder, { recursive: true, force: true });
  }
}
