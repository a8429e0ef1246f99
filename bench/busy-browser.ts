import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import type { Page } from "@playwright/test";
import { labBundleUrl, readSandboxIndex, sandboxUrls } from "@/lib/grader/browser/assets.server";
import type { BrowserGrader, BrowserGraderOptions } from "@/lib/grader/browser/client";
import { startBrowser, startSite } from "@/lib/grader/browser/testing/site";
import type { LabManifest } from "@/lib/contract/lab";
import type { Report, SourceFiles } from "@/lib/contract/report";
import { root } from "@/scripts/root.mjs";
import { loops as endless } from "../tests/attacks/corpus/loops";
import { submission, target } from "../tests/attacks/submission";
import { startBusyLoops } from "../tests/helpers/busy-loops";
import { printTable, type Row } from "./table";

// Verdicts in a browser on a busy computer: with 24 endless loops beside it, each lab's reference runs three times in a row in a new page, and then
// every endless attack once. Needs what `npm run assets` builds. For some labs only, without the attacks: npx tsx bench/busy-browser.ts workqueue rbac
const rounds = 3;
const named = process.argv.slice(2);
const labs =
  named.length > 0
    ? named
    : readdirSync(path.join(root, "build", "labs"))
        .filter((id) => existsSync(path.join(root, "build", "labs", id, "manifest.json")))
        .sort();

const sandbox = sandboxUrls(await readSandboxIndex());
const manifestOf = (lab: string): LabManifest =>
  JSON.parse(
    readFileSync(path.join(root, "build", "labs", lab, "manifest.json"), "utf8"),
  ) as LabManifest;

function reference({ id, files }: LabManifest): SourceFiles {
  return Object.fromEntries(
    files
      .filter((file) => !file.readonly)
      .map((file) => [
        file.path,
        readFileSync(path.join(root, "labs", id, "solution", file.path), "utf8"),
      ]),
  );
}

/** Runs files one after another with the grader that the site's pages have. */
async function run(
  page: Page,
  url: string,
  lab: LabManifest,
  submissions: readonly SourceFiles[],
): Promise<readonly Report[]> {
  await page.goto(url);
  return page.evaluate(
    async ([options, all]) => {
      const { grader } = globalThis as unknown as {
        grader: { createBrowserGrader(options: BrowserGraderOptions): BrowserGrader };
      };
      const made = grader.createBrowserGrader(options);
      const reports: Report[] = [];
      for (const files of all) reports.push(await made.run(files));
      made.dispose();
      return reports;
    },
    [{ lab, bundleUrl: labBundleUrl(lab.id, lab.version), sandbox }, submissions] as const,
  );
}

/** How a run ended, in a word, and how long it took. */
function ending({ verdict, stop, tests, realMs }: Report): string {
  const end =
    verdict === "passed"
      ? verdict
      : (stop?.code ?? tests.find(({ status }) => status === "failed")?.failure?.code ?? verdict);
  return `${end} after ${(realMs / 1000).toFixed(1)} s`;
}

const { url, server } = await startSite();
const browser = await startBrowser();
const stopLoops = startBusyLoops(24);
try {
  const page = await browser.newPage();
  page.setDefaultTimeout(0);
  const rows: Row[] = [];
  for (const id of labs) {
    const lab = manifestOf(id);
    const reports = await run(
      page,
      url,
      lab,
      Array.from({ length: rounds }, () => reference(lab)),
    );
    const passed = reports.filter(({ verdict }) => verdict === "passed").length;
    rows.push({
      what: `${id}, the reference: passed`,
      figure: `${passed} of ${rounds} (${reports.map(ending).join(", ")})`,
      goal: `${rounds} of ${rounds}`,
    });
  }
  printTable(rows);
  if (named.length === 0) {
    const attacks = endless.filter((attack) => attack.browser);
    const reports = await run(page, url, manifestOf(target.lab), attacks.map(submission));
    console.log();
    printTable(
      attacks.map((attack, index) => ({
        what: `${attack.id}, ${attack.tries}`,
        figure: ending(reports[index] as Report),
        goal: (attack.browser ?? []).join(" or "),
      })),
    );
  }
} finally {
  stopLoops();
  await browser.close();
  server.close();
}
