/**
 * `npm run bench -- verdict [rounds] [checkout]`: the time from an edit in the full editor to the
 * current stage's result and to the whole verdict, in a small lab and in the largest. A round edits
 * each stage that has a file of its own, so cheap and costly stages count alike. Needs a build.
 * It then times the values of a few lines, in the last test of each stage.
 * Given the path of another built checkout, it alternates between the two and prints ratios.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { mean } from "d3-array";
import { launchChromium } from "@/scripts/dev-tools/chromium";
import { root } from "@/scripts/launcher/root.mjs";
import { OwnServer } from "../tests/e2e/helpers/own-server";
import { printTable, quantile, type Row } from "./table";
import { openFile, openSolved, readManifest, type Site } from "./verdict/solved-lab";
import { type RunTimes, timeRun } from "./verdict/time-run";
import { timeValues } from "./verdict/time-values";

interface Sample extends RunTimes {
  /** The id of the stage that was edited. */
  readonly edited: string;
}

/**
 * After a run, a page checks types and starts its next worker. These pauses, in ms, keep that work
 * out of the next measurement, as a student's thinking does.
 */
const pauses = { opened: 5_000, ran: 1_500 };

const [rounds = "5", other] = process.argv.slice(2);
const dataDirs = mkdtempSync(path.join(tmpdir(), "reconcile bench "));
const servers: OwnServer[] = [];
const browser = await launchChromium();
try {
  const sites: Site[] = [];
  for (const checkout of other ? [root, path.resolve(other)] : [root]) {
    const dataDir = mkdtempSync(path.join(dataDirs, "site "));
    const server = await OwnServer.start(dataDir, undefined, {}, checkout);
    servers.push(server);
    sites.push({ checkout, url: server.url });
  }
  const rows: Row[] = [];
  for (const lab of ["workqueue", "kubelet"]) {
    const samples = await measure(sites, lab);
    rows.push(...rowsOf(lab, samples));
    rows.push(...(await measureValues(sites[0]!, lab, samples[0]!)));
  }
  printTable(rows);
} finally {
  await browser.close();
  await Promise.all(servers.map((server) => server.stop()));
  rmSync(dataDirs, { recursive: true, force: true });
}

/** Returns the samples of each site. */
async function measure(sites: readonly Site[], lab: string): Promise<Sample[][]> {
  const { groups, files } = readManifest(root, lab);
  const stageFiles = groups.flatMap(({ id }) => {
    const file = files.find(({ stage, readonly }) => stage === id && !readonly);
    return file ? [{ edited: id, file: file.path }] : [];
  });
  const sides = [];
  for (const site of sites)
    sides.push({ page: await openSolved(browser, site, lab), samples: [] as Sample[] });
  await setTimeout(pauses.opened);
  for (let round = 0; round < Number(rounds); round++) {
    for (const { edited, file } of stageFiles) {
      for (const { page, samples } of round % 2 === 0 ? sides : sides.toReversed()) {
        await openFile(page, file);
        await page.keyboard.insertText(`// edit ${round}\n`);
        samples.push({ edited, ...(await timeRun(page)) });
        await setTimeout(pauses.ran);
      }
    }
  }
  for (const { page } of sides) await page.close();
  return sides.map(({ samples }) => samples);
}

async function measureValues(site: Site, lab: string, runs: readonly Sample[]): Promise<Row[]> {
  const page = await openSolved(browser, site, lab);
  await setTimeout(pauses.opened);
  const times: number[] = [];
  for (const stage of readManifest(root, lab).groups.keys())
    times.push(...(await timeValues(page, stage, Number(rounds), pauses.ran)));
  await page.close();
  const ratio = median(times) / median(runs.map(({ verdict }) => verdict));
  return [
    spread(`${lab}, a line's values`, times),
    { what: `${lab}, a line's values ÷ the whole verdict`, figure: ratio.toFixed(2), goal: "2" },
  ];
}

function rowsOf(lab: string, [here = [], there]: readonly Sample[][]): Row[] {
  const stage = here.map((sample) => sample.stage);
  const verdict = here.map((sample) => sample.verdict);
  const byStage = [...new Set(here.map(({ edited }) => edited))].map((id) => ({
    id,
    ms: median(here.flatMap((sample) => (sample.edited === id ? [sample.stage] : []))),
  }));
  const rows: Row[] = [
    spread(`${lab}, the stage's result`, stage),
    ...byStage.map(({ id, ms }) => ({ what: `  ${id}: p50`, figure: `${ms.toFixed(0)} ms` })),
    spread(`${lab}, the whole verdict`, verdict),
  ];
  if (!there) return rows;
  const before = there.map((sample) => sample.verdict);
  const ratio = (what: string, ms: number, goal?: string): Row => ({
    what: `${lab}, ${what} ÷ the other checkout's verdict`,
    figure: (ms / median(before)).toFixed(2),
    goal,
  });
  return [
    ...rows,
    spread(`${lab}, the other checkout's verdict`, before),
    ratio("the mean of the stages", mean(byStage, ({ ms }) => ms) ?? Number.NaN, "0.5"),
    ratio("the slowest stage", Math.max(...byStage.map(({ ms }) => ms))),
    ratio("the whole verdict", median(verdict)),
  ];
}

function spread(what: string, samples: readonly number[]): Row {
  return {
    what: `${what}: p50 / p95 of ${samples.length}`,
    figure: `${median(samples).toFixed(0)} / ${quantile(samples, 0.95).toFixed(0)} ms`,
  };
}

function median(samples: readonly number[]): number {
  return quantile(samples, 0.5);
}
