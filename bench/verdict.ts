/**
 * `npm run bench -- verdict [runs] [checkout]`: the time from an edit in the full editor to its verdict, in a small lab and in the
 * largest. Needs a build. Given the path of another built checkout, it measures that one too.
 */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { chromium, type Page } from "@playwright/test";
import type { LabManifest } from "@/lib/contract/lab";
import type { MonacoApi } from "@/lib/ui/workspace/editor/themes";
import { findChromium } from "@/scripts/dev-tools/chromium";
import { root } from "@/scripts/root.mjs";
import { chromiumFlags } from "../scripts/dev-tools/chromium-flags";
import { OwnServer } from "../tests/e2e/own-server";
import { printTable, quantile, type Row } from "./table";
import { timeRun } from "./verdict/time-run";

const [runs = "30", other] = process.argv.slice(2);
const rows: Row[] = [];
const browser = await chromium.launch({ executablePath: findChromium(), args: [...chromiumFlags] });
try {
  for (const checkout of other ? [root, path.resolve(other)] : [root]) await measure(checkout);
} finally {
  await browser.close();
}
printTable(rows);

async function measure(checkout: string): Promise<void> {
  const dataDir = mkdtempSync(path.join(tmpdir(), "reconcile bench "));
  const server = await OwnServer.start(dataDir, undefined, {}, checkout);
  try {
    for (const lab of ["workqueue", "kubelet"]) {
      const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
      page.setDefaultTimeout(5 * 60_000);
      await page.goto(`${server.url}/en/labs/${lab}`);
      await solve(page, checkout, lab);
      const samples: number[] = [];
      for (let run = 0; run < Number(runs); run++) {
        await page.keyboard.insertText(`// edit ${run}\n`);
        samples.push(await timeRun(page));
      }
      await page.close();
      rows.push({
        what: `${lab}, ${checkout === root ? "this checkout" : checkout}: p50 / p95 of ${runs}`,
        figure: `${quantile(samples, 0.5).toFixed(0)} / ${quantile(samples, 0.95).toFixed(0)} ms`,
      });
    }
  } finally {
    await server.stop();
    rmSync(dataDir, { recursive: true, force: true });
  }
}

/** Writes the reference solution, runs it once to warm up, and leaves the cursor at the end of the first file. */
async function solve(page: Page, checkout: string, lab: string): Promise<void> {
  const read = (...parts: string[]) => readFileSync(path.join(checkout, ...parts), "utf8");
  const { files } = JSON.parse(read("build", "labs", lab, "manifest.json")) as LabManifest;
  const solution = files.flatMap(({ path: file, readonly }) =>
    readonly ? [] : [{ file, text: read("labs", lab, "solution", file) }],
  );
  await page.locator(".monaco-editor .view-line").first().waitFor();
  await page.locator(".monaco-editor").first().click();
  await page.evaluate((written) => {
    const { monaco } = window as unknown as { monaco: MonacoApi };
    for (const { file, text } of written)
      monaco.editor.getModel(monaco.Uri.parse(`file:///${file}`))?.setValue(text);
  }, solution);
  await page.keyboard.press("Control+End");
  await page.keyboard.press("Control+Enter");
  await page.getByText("All tests pass", { exact: true }).waitFor();
}
