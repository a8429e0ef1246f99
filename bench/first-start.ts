/**
 * The first `npm start` of a fresh clone, with an empty npm cache: `npm run bench -- first-start [<other checkout>]`.
 * It clones the last commit of this checkout, and of the other one for comparison. It needs the npm registry.
 * Its processor time is the whole machine's, so run nothing else meanwhile.
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { cpus, tmpdir } from "node:os";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { finished, startNode, stopChild } from "@/scripts/launcher/children.mjs";
import { freePort } from "@/scripts/shared/free-port";
import { releasesIn } from "@/scripts/launcher/site-folder.mjs";
import { isRunning } from "@/scripts/shared/site/activities";
import { root } from "@/scripts/launcher/root.mjs";
import { formatSeconds, printTable } from "./table";

/** A first visitor opens these pages, one after the other. */
const visit = {
  "home page": "/en",
  "then a lesson": "/en/learn/workqueue",
  "then a lab": "/en/labs/workqueue",
};

const [other] = process.argv.slice(2);
const theirs = other
  ? await firstStart(path.resolve(process.env.INIT_CWD ?? ".", other))
  : undefined;
const ours = await firstStart(root);
printTable(
  [...ours].map(([what, seconds]) => ({
    what: `npm start → ${what}`,
    figure: formatSeconds(seconds, theirs?.get(what)),
  })),
);

/** A tree of processes would miss esbuild, which outlives the step that started it. */
function processorSecondsOfMachine(): number {
  const busyMs = cpus().map(({ times }) => times.user + times.nice + times.sys);
  return busyMs.reduce((sum, each) => sum + each) / 1000;
}

/** The elapsed and the processor seconds from the command to each page of the visit, and to the end of the build. */
async function firstStart(checkout: string): Promise<Map<string, number>> {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile-first-start-"));
  const clone = path.join(folder, "clone");
  execFileSync("git", ["clone", "--quiet", checkout, clone]);
  const port = await freePort();
  const started = performance.now();
  const usedBefore = processorSecondsOfMachine();
  const times = new Map<string, number>();
  const reached = (what: string): void => {
    times.set(what, (performance.now() - started) / 1000);
    times.set(`${what}, processor time`, processorSecondsOfMachine() - usedBefore);
  };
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
    // Another version may record its build elsewhere, and would seem to have finished.
    if (checkout !== root) return times;

    while (isRunning(releasesIn(clone), "build")) await setTimeout(250);
    reached("nothing left to build");
    return times;
  } finally {
    stopChild(site);
    await ended;
    rmSync(folder, { recursive: true, force: true });
  }
}
