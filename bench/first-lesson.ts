/**
 * The processor time that `npm run dev` needs until Chromium shows a lesson:
 * `npm run bench -- first-lesson [<other checkout>]`. Needs Linux, and a build in each checkout.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import type { Page } from "@playwright/test";
import { launchChromium } from "@/scripts/dev-tools/chromium";
import { finished, startNode, stopChild } from "@/scripts/launcher/children.mjs";
import { root } from "@/scripts/launcher/root.mjs";
import { freePort } from "@/scripts/shared/free-port";
import { processorMsOfTree } from "./load/usage";
import { formatSeconds, printTable } from "./table";

const patienceMs = 900_000;

/** A contributor takes these steps, one after the other. */
const visit: Record<string, (page: Page) => Promise<unknown>> = {
  "home page": (page) => page.goto("/en"),
  "then a lesson": (page) => page.goto("/en/learn/workqueue"),
  // Next may compile a figure only when the browser asks for it.
  async "then its figure"(page) {
    const figure = page.locator("[data-figure]").first();
    await figure.scrollIntoViewIfNeeded();
    await figure.locator('> [data-state="running"]').waitFor();
  },
};

const [other] = process.argv.slice(2);
const theirs = other ? await measure(path.resolve(process.env.INIT_CWD ?? ".", other)) : undefined;
const ours = await measure(root);
printTable(
  [...ours].map(([what, seconds]) => ({
    what: `npm run dev → ${what}, processor time`,
    figure: formatSeconds(seconds, theirs?.get(what)),
  })),
);

/** The processor seconds of the command and its children, from its start to the end of each step. */
async function measure(checkout: string): Promise<Map<string, number>> {
  const data = mkdtempSync(path.join(tmpdir(), "reconcile-first-lesson-"));
  const port = await freePort();
  const baseURL = `http://localhost:${port}`;
  const browser = await launchChromium();
  const server = startNode(["scripts/reconcile.mjs", "dev"], {
    cwd: checkout,
    stdio: ["ignore", "ignore", "inherit"],
    env: { ...process.env, COURSE_DIR: "", DATA_DIR: data, HOST: "localhost", PORT: String(port) },
  });
  const ended = finished(server);
  try {
    while (!(await fetch(`${baseURL}/en`).catch(() => undefined))) {
      if (server.exitCode !== null) throw new Error("npm run dev has ended (see above).");
      await setTimeout(250);
    }
    const page = await browser.newPage({ baseURL });
    page.setDefaultTimeout(patienceMs);
    const times = new Map<string, number>();
    for (const [what, take] of Object.entries(visit)) {
      await take(page);
      times.set(what, processorMsOfTree(server.pid ?? 0) / 1000);
    }
    return times;
  } finally {
    await browser.close();
    stopChild(server);
    await ended;
    rmSync(data, { recursive: true, force: true, maxRetries: 10 });
  }
}
