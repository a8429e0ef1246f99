/**
 * What a visitor feels, measured on the built server in a real Chromium: how long a second `npm start` takes to its first
 * byte, what JavaScript a lesson costs, and how long an edit in the lab takes to its verdict. Needs a build (`npm start` once).
 */
import { spawn } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import type { Browser } from "@playwright/test";
import lab from "../labs/workqueue/lab";
import { messages } from "../lib/i18n/messages";
import { launchChromium } from "@/scripts/dev-tools/chromium";
import { measureScripts, scriptBudget } from "../tests/e2e/helpers/lesson-scripts";
import { OwnServer } from "../tests/e2e/helpers/own-server";
import { printTable, quantile, type Row } from "./table";
import { timeRun } from "./verdict/time-run";

const root = path.dirname(import.meta.dirname);
const runs = 60;
const dataDir = mkdtempSync(path.join(tmpdir(), "reconcile bench "));
const rows: Row[] = [];

const server = await OwnServer.start(dataDir);
const port = server.port;
await server.stop();
// The first start in a folder publishes a release.
await startSeconds();
rows.push({
  what: "second npm start → first byte",
  figure: `${(await startSeconds()).toFixed(2)} s`,
  goal: "≤ 5 s",
});

const again = await OwnServer.start(dataDir, port);
const browser = await launchChromium();
try {
  const weight = await lessonWeight(browser);
  rows.push({
    what: "lesson page: JavaScript, with Brotli",
    figure: `${(weight.bytes / 1000).toFixed(1)} kB in ${weight.files} files`,
    goal: `≤ ${scriptBudget / 1000} kB`,
  });
  const samples = await editToVerdict(browser);
  rows.push({
    what: `edit → verdict in the browser, p50 of ${samples.length}`,
    figure: `${quantile(samples, 0.5).toFixed(0)} ms`,
    goal: "≤ 50 ms",
  });
  rows.push({
    what: `edit → verdict in the browser, p95 of ${samples.length}`,
    figure: `${quantile(samples, 0.95).toFixed(0)} ms`,
    goal: "≤ 100 ms",
  });
} finally {
  await browser.close();
  await again.stop();
  rmSync(dataDir, { recursive: true, force: true });
}
printTable(rows);

/** Seconds from the command to the first byte of the first page, nothing being left to install or build. */
async function startSeconds(): Promise<number> {
  const started = performance.now();
  const child = spawn(process.execPath, [path.join(root, "scripts", "reconcile.mjs")], {
    cwd: root,
    stdio: ["ignore", "ignore", "inherit"],
    env: { ...process.env, PORT: String(port), DATA_DIR: dataDir, RECONCILE_FOLDER: dataDir },
  });
  for (;;) {
    const answer = await fetch(`http://localhost:${port}/en`).catch(() => undefined);
    if (answer?.ok) break;
    if (child.exitCode !== null) throw new Error("npm start ended before it served");
    await new Promise((resolve) => setTimeout(resolve, 5));
  }
  const seconds = (performance.now() - started) / 1000;
  await new Promise((resolve) => {
    child.once("exit", resolve);
    child.kill("SIGTERM");
  });
  return seconds;
}

/** Bytes of all scripts that come over the wire when a lesson is opened and nothing is scrolled or touched. */
async function lessonWeight(chrome: Browser): Promise<{ bytes: number; files: number }> {
  const page = await chrome.newPage();
  page.setDefaultTimeout(0);
  const sizes = await measureScripts(page, `${again.url}/en/learn/workqueue`);
  await page.close();
  return { bytes: [...sizes.values()].reduce((sum, each) => sum + each), files: sizes.size };
}

/** Milliseconds from the key press to the painted verdict, each after an edit of the reference solution. The first run is not counted. */
async function editToVerdict(chrome: Browser): Promise<number[]> {
  const words = messages.en.workspace;
  const page = await chrome.newPage();
  page.setDefaultTimeout(0);
  await page.addInitScript(() =>
    localStorage.setItem("reconcile.editor", JSON.stringify({ editor: "plain" })),
  );
  await page.goto(`${again.url}/en/labs/${lab.id}`);
  // Until the editor is there, a click on a tab is lost.
  await page.getByRole("textbox").waitFor();
  for (const { path: file } of lab.files.filter((one) => !one.readonly).reverse()) {
    await page.getByRole("tab", { name: file }).click();
    await page
      .getByRole("textbox", { name: file })
      .fill(readFileSync(path.join(root, "labs", lab.id, "solution", file), "utf8"));
  }
  const editor = page.getByRole("textbox");
  const text = await editor.inputValue();
  const samples: number[] = [];
  // The first run brings the results to the front.
  await page.keyboard.press("Control+Enter");
  await page.getByText(words.results.allPassed, { exact: true }).waitFor();
  for (let run = 0; run < runs; run++) {
    await editor.fill(`${text}\n// edit ${run}\n`);
    samples.push((await timeRun(page)).verdict);
  }
  const shown = await page.locator("#workspace-results").innerText();
  if (!/\b(\d+) of \1 tests pass/.test(shown))
    throw new Error(`The reference did not pass in the browser: ${shown.slice(0, 200)}`);
  await page.close();
  return samples;
}
