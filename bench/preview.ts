/**
 * From saving a lesson until Chromium has painted its new text, under `npm run dev`:
 * `npm run bench -- preview [<saves>] [<other checkout>] [checkout] [small] [remix]`.
 * It edits one lesson of this checkout, and restores it. The other checkout only previews the two
 * courses, so it stays as it is. Needs Linux. Run `npm run build` first: if the built site is older than
 * the code, the checkout is measured on Next's development server.
 */
import { mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import type { Page } from "@playwright/test";
import { finished, startNode, stopChild } from "@/scripts/launcher/children.mjs";
import { launchChromium } from "@/scripts/dev-tools/chromium";
import { freePort } from "@/scripts/shared/free-port";
import { root } from "@/scripts/launcher/root.mjs";
import { processorMsOfTree } from "./load/usage";
import { type Kind, kinds, prepare } from "./preview/courses";
import { printTable, quantile, type Row } from "./table";

const args = process.argv.slice(2);
const saves = Number(args.find((word) => /^\d+$/.test(word)) ?? 10);
const other = args.find((word) => /^\.|[\\/]/.test(word));
const named = kinds.filter((kind) => args.includes(kind));
const idleSeconds = 4;
const patienceMs = 180_000;

const browser = await launchChromium();
try {
  const rows: Row[] = [];
  for (const kind of named.length > 0 ? named : kinds) {
    rows.push(...(await measure(root, kind, kind)));
    if (!other || kind === "checkout") continue;
    const checkout = path.resolve(process.env.INIT_CWD ?? ".", other);
    rows.push(...(await measure(checkout, kind, `${kind} (other checkout)`)));
  }
  printTable(rows);
} finally {
  await browser.close();
}

async function measure(checkout: string, kind: Kind, name: string): Promise<Row[]> {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile bench "));
  const { course, lesson, file, component } = prepare(kind, folder);
  const original = readFileSync(file, "utf8");
  const restore = () => writeFileSync(file, original);
  process.on("exit", restore);
  const port = await freePort();
  const server = startNode(["scripts/reconcile.mjs", "dev", ...(course ? [] : ["--content"])], {
    cwd: checkout,
    stdio: ["ignore", "ignore", "inherit"],
    env: {
      ...process.env,
      COURSE_DIR: course ?? "",
      DATA_DIR: path.join(folder, "data"),
      HOST: "localhost",
      PORT: String(port),
    },
  });
  const ended = finished(server);
  const page = await browser.newPage({ baseURL: `http://localhost:${port}` });
  page.setDefaultTimeout(patienceMs);
  try {
    while (!(await fetch(`http://localhost:${port}/api/healthz`).catch(() => undefined))?.ok) {
      if (server.exitCode !== null) throw new Error("npm run dev has ended (see above).");
      await setTimeout(250);
    }
    const begun = performance.now();
    const watching = page.waitForResponse("**/api/dev/content");
    await Promise.all([page.goto(`/en/learn/${lesson}`), watching]);
    const firstPageMs = performance.now() - begun;
    const isNextDev = (await page.locator("nextjs-portal").count()) > 0;
    const used = () => processorMsOfTree(server.pid ?? 0);
    const { times, processor, movedPx } = await timeSaves(page, file, original, used);
    const ofComponent = component ? await timeComponentSaves(page, component) : undefined;
    const beforeIdle = used();
    await setTimeout(idleSeconds * 1000);
    const idleShare = (used() - beforeIdle) / (idleSeconds * 10);
    const ms = (samples: number[], q: number) => `${quantile(samples, q).toFixed(0)} ms`;
    return [
      { what: `save → painted, median of ${saves}`, figure: ms(times, 0.5), goal: "< 1000 ms" },
      { what: "save → painted, worst", figure: ms(times, 1), goal: "< 1000 ms" },
      ...(ofComponent ? [compareSaves(ofComponent, times)] : []),
      { what: "the text moved in the window by", figure: `${movedPx} px`, goal: "0 px" },
      { what: "processor time of the preview a save, median", figure: ms(processor, 0.5) },
      { what: "share of a core while idle", figure: `${idleShare.toFixed(1)} %` },
      { what: "listening → first page", figure: `${(firstPageMs / 1000).toFixed(1)} s` },
    ].map((row) => ({ ...row, what: `${name}${isNextDev ? " (next dev)" : ""}: ${row.what}` }));
  } finally {
    await page.close();
    stopChild(server);
    await ended;
    process.off("exit", restore);
    restore();
    rmSync(folder, { recursive: true, force: true, maxRetries: 10 });
  }
}

/** Scrolls to the lesson's middle heading, and saves a new paragraph below it each time. */
async function timeSaves(page: Page, file: string, original: string, used: () => number) {
  const headings = [...original.matchAll(/^## .*\{#(.+)\}$/gm)];
  const [line = "", id = ""] = headings[Math.floor(headings.length / 2)] ?? [];
  const heading = page.locator(`[id="${id}"]`);
  const topOfHeading = () => heading.evaluate((element) => element.getBoundingClientRect().top);
  await heading.evaluate((element) => element.scrollIntoView({ behavior: "instant" }));
  // Figures load when they come into view.
  await setTimeout(2000);
  const top = await topOfHeading();
  const times: number[] = [];
  const processor: number[] = [];
  const moves: number[] = [];
  for (let save = 1; save <= saves; save++) {
    const sentence = `This is save number ${save}.`;
    const text = original.replace(line, () => `${line}\n\n${sentence}`);
    const usedBefore = used();
    const begun = performance.now();
    // Some editors write the file, and others replace it.
    if (save % 2 === 1) writeFileSync(file, text);
    else {
      writeFileSync(`${file}~`, text);
      renameSync(`${file}~`, file);
    }
    await page.evaluate(painted, sentence);
    times.push(performance.now() - begun);
    await setTimeout(700);
    processor.push(used() - usedBefore);
    moves.push(Math.abs((await topOfHeading()) - top));
  }
  return { times, processor, movedPx: Math.round(Math.max(...moves)) };
}

/** Saves the sample component with a new sentence in it each time. */
async function timeComponentSaves(page: Page, file: string): Promise<number[]> {
  const original = readFileSync(file, "utf8");
  const times: number[] = [];
  for (let save = 1; save <= saves; save++) {
    const sentence = `This is version ${save}.`;
    const begun = performance.now();
    writeFileSync(file, original.replace("<output>", `<output>${sentence}`));
    await page.evaluate(painted, sentence);
    times.push(performance.now() - begun);
    await setTimeout(700);
  }
  return times;
}

function compareSaves(ofComponent: number[], ofText: number[]): Row {
  const median = quantile(ofComponent, 0.5);
  const ratio = median / quantile(ofText, 0.5);
  const figure = `${median.toFixed(0)} ms, ${ratio.toFixed(1)} × a text`;
  return { what: "save of a component → painted, median", figure, goal: "< 3 ×" };
}

/** Runs in the page. */
async function painted(sentence: string): Promise<void> {
  while (!document.querySelector("article")?.textContent.includes(sentence)) {
    await new Promise((changed) => {
      const observer = new MutationObserver(() => changed(observer.disconnect()));
      observer.observe(document.body, { subtree: true, childList: true, characterData: true });
    });
  }
  await new Promise((done) => requestAnimationFrame(() => window.setTimeout(done)));
}
