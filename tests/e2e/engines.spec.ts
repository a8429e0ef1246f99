import { expect, test } from "@playwright/test";
import { labBundleUrl, readSandboxIndex, sandboxUrls } from "@/lib/grader/browser/assets.server";
import type { BrowserGraderOptions } from "@/lib/grader/browser/client";
import { startSite } from "@/lib/grader/browser/testing/site";
import { readLab } from "@/lib/lab-folder/sources";
import type { LabManifest } from "@/lib/contract/lab";
import type { EventLine, Failure, LogLine, Report, SourceFiles } from "@/lib/contract/report";
import { createGraderPool } from "@/lib/grader/server/pool";
import { drain } from "@/lib/sim/testing/drain";
import { kernelScript } from "@/lib/sim/testing/script";
import { seeds, traces } from "@/lib/sim/testing/traces";
import { root } from "@/scripts/launcher/root.mjs";
import { tabOf } from "../browsers/chromium";
import { Firefox } from "../browsers/firefox";
import type { Tab } from "../browsers/tab";
import { WebKit } from "../browsers/webkit";
import { manifestOf } from "./helpers/lab";
import { builtInLabIds } from "@/tests/helpers/built-in-course";

interface Case {
  readonly name: string;
  /** Whose turn it is. */
  readonly turn: number;
  readonly manifest: LabManifest;
  readonly files: SourceFiles;
}

// All three programs of each lab, before a release: EVERY_PROGRAM=1 npx playwright test engines
const everyProgram = Boolean(process.env.EVERY_PROGRAM);
const seed = 7;
const absent = [Firefox, WebKit].flatMap(({ missing }) => missing ?? []);

test(`every browser makes the server's reports and Node's traces, and links events to the same lines${absent.map((missing) => ` (${missing})`).join("")}`, async ({
  page,
}) => {
  const cases = (await Promise.all(builtInLabIds.map(casesOf)))
    .map((ofLab, i) => (everyProgram ? ofLab : [ofLab[i % ofLab.length] as Case]))
    .flat();
  const site = await startSite();
  const pool = createGraderPool({ size: 1 });
  const started = await Promise.all(
    [Firefox, WebKit]
      .filter(({ missing }) => !missing)
      .map(async ({ name, start }) => ({ name, ...(await start()) })),
  );
  try {
    const browsers = [{ name: "Chromium", tab: tabOf(page) }, ...started];
    for (const { tab } of browsers) await tab.open(site.url);

    await test.step("traces of the kernel", async () => {
      const code = await kernelScript();
      for (const seed of seeds) {
        const here = await traces(seed, drain);
        for (const { name, tab } of browsers)
          expect.soft(await tracesIn(tab, code, seed), `seed ${seed} in ${name}`).toEqual(here);
      }
    });

    await test.step("reports", async () => {
      for (const { name, turn, manifest, files } of cases) {
        const browser = browsers[turn % browsers.length] as (typeof browsers)[number];
        const [there, here] = await Promise.all([
          pool.grade({ lab: manifest.id, files, seed }),
          reportIn(browser.tab, manifest, files),
        ]);
        expect
          .soft(comparable(here, manifest, there), `${name} in ${browser.name}`)
          .toEqual(comparable(there, manifest, there));
      }
    });

    await test.step("the lines of a trace's events", async () => {
      const { solution, mutants } = await readLab(root, "informer");
      const files = {
        ...solution,
        ...mutants.find(({ name }) => name === "version-of-the-list")?.files,
      };
      const inChromium = await linesIn(tabOf(page), files);
      expect(inChromium.map(({ at }) => files[at.file]?.split("\n")[at.line - 1])).toEqual([
        expect.stringContaining("listerWatcher.list("),
        expect.stringContaining("log?.info("),
        expect.stringContaining("listerWatcher.watch("),
      ]);
      for (const { name, tab } of started)
        expect.soft(await linesIn(tab, files), name).toEqual(inChromium);
    });
  } finally {
    await Promise.all([pool.close(), ...started.map((browser) => browser.close())]);
    site.server.close();
  }
});

/** The lines of the informer's `files` that cause the events of one test. */
async function linesIn(tab: Tab, files: SourceFiles): Promise<EventLine[]> {
  const options = await graderOptions(manifestOf("informer"));
  const json = await tab.evaluate<string>(`(async () => {
    const lab = grader.createBrowserGrader(${JSON.stringify(options)});
    const run = { seed: ${seed}, signal: new AbortController().signal };
    const { traceLines } = await lab.retrace(${JSON.stringify(files)}, "reflector.events", run);
    lab.dispose();
    return JSON.stringify(traceLines);
  })()`);
  return JSON.parse(json) as EventLine[];
}

async function graderOptions(manifest: LabManifest): Promise<BrowserGraderOptions> {
  return {
    lab: manifest,
    bundleUrl: labBundleUrl(manifest.id, manifest.version),
    sandbox: sandboxUrls(await readSandboxIndex()),
  };
}

/**
 * A lab's reference, what the student begins with, and a mistake, each in another browser. One of them is compared for each lab, in
 * turn, so that the comparison stays cheap with many labs.
 */
async function casesOf(id: string): Promise<Case[]> {
  const { solution, starter, mutants } = await readLab(root, id);
  const manifest = manifestOf(id);
  const all = {
    "the reference": solution,
    "the starter": starter,
    [`the mistake ${mutants[0]?.name}`]: { ...solution, ...mutants[0]?.files },
  };
  return Object.entries(all).map(([name, files], i) => ({
    name: `${id}: ${name}`,
    turn: id.length + i,
    manifest,
    files,
  }));
}

function tracesIn(tab: Tab, code: string, seed: number): Promise<unknown> {
  return tab.evaluate(`(() => {
    ${code}
    const { port1, port2 } = new MessageChannel();
    const drain = () => new Promise((resolve) => {
      port2.onmessage = () => { resolve(); };
      port1.postMessage(null);
    });
    return kernel.traces(${seed}, drain);
  })()`);
}

async function reportIn(tab: Tab, manifest: LabManifest, files: SourceFiles): Promise<Report> {
  const options = await graderOptions(manifest);
  const report = await tab.evaluate<string>(`(async () => {
    const lab = grader.createBrowserGrader(${JSON.stringify(options)});
    const report = await lab.run(${JSON.stringify(files)}, { seed: ${seed} });
    lab.dispose();
    return JSON.stringify(report);
  })()`);
  return JSON.parse(report) as Report;
}

/**
 * A report without times, fuel, the engine's name, hidden tests, and what an engine says of its own errors. Only the server counts all
 * work: where it stopped a run for that, what came before is compared.
 */
function comparable(
  { tests, realMs: _realMs, fuel: _fuel, engine: _engine, ...rest }: Report,
  { tests: all }: LabManifest,
  { stop }: Report,
): unknown {
  const ids = all.map(({ id }) => id);
  const end = stop?.code === "too-slow" ? Math.max(0, ids.indexOf(stop.test ?? "")) : ids.length;
  const seen = new Set(
    all
      .slice(0, end)
      .filter((one) => !one.hidden)
      .map(({ id }) => id),
  );
  const kind = (text: string) => text.replace(/((?:Type|Reference|Range)Error): .*/, "$1");
  const failureOf = (failure: Failure) => ({
    ...failure,
    ...(failure.thrown === undefined ? {} : { thrown: kind(failure.thrown) }),
  });
  const logsOf = (logs: readonly LogLine[]) =>
    logs.map((line) => ({ ...line, text: kind(line.text) }));
  return {
    ...(end < ids.length ? {} : rest),
    tests: tests
      .filter(({ id }) => seen.has(id))
      .map(({ realMs: _testMs, failure, logs, ...one }) => ({
        ...one,
        logs: logsOf(logs),
        ...(failure && { failure: failureOf(failure) }),
      })),
  };
}
