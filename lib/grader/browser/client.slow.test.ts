import { readFileSync } from "node:fs";
import type { Server } from "node:http";
import path from "node:path";
import type { Browser, Page } from "@playwright/test";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { buildSandbox } from "@/scripts/shared/built-labs";
import { asOneStage, browserAttackFindings } from "@/tests/attacks/in-browser";
import { submission } from "@/tests/attacks/submission";
import type { EarlyResult } from "../../contract/debugging";
import type { LabManifest } from "../../contract/lab";
import type { Report, SourceFiles } from "../../contract/report";
import { listTestStops } from "../../contract/report-stops";
import { gradeLab } from "../server/grade-lab";
import { createGraderPool } from "../server/pool";
import { labBundleUrl, readSandboxIndex, sandboxUrls } from "./assets.server";
import type { BrowserGrader, BrowserGraderOptions } from "./client";
import { lacksChromium, startBrowser, startSite } from "./testing/site";

interface TestWindow {
  readonly grader: { createBrowserGrader(options: BrowserGraderOptions): BrowserGrader };
  lab?: BrowserGrader;
  /** The options that the grader was created with. */
  made?: string;
}

const pool = createGraderPool({ size: 1 });
let server: Server;
let browser: Browser;
let page: Page;
let manifest: LabManifest;
let options: BrowserGraderOptions;
let reference: SourceFiles;

beforeAll(async () => {
  await buildSandbox();
  manifest = JSON.parse(readFileSync("build/labs/workqueue/manifest.json", "utf8")) as LabManifest;
  reference = Object.fromEntries(
    manifest.files.map((file) => [
      file.path,
      readFileSync(path.join("labs/workqueue/solution", file.path), "utf8"),
    ]),
  );
  options = {
    lab: manifest,
    bundleUrl: labBundleUrl("workqueue", manifest.version),
    sandbox: sandboxUrls(await readSandboxIndex()),
  };
  const [site, started] = await Promise.all([startSite(), startBrowser()]);
  ({ server } = site);
  browser = started;
  page = await browser.newPage();
  await page.goto(site.url);
});

afterAll(async () => {
  await Promise.all([browser.close(), pool.close()]);
  server.close();
});

const listTests = (stage: string): string[] =>
  manifest.tests.flatMap(({ id, group, hidden }) => (group === stage && !hidden ? id : []));

/** Runs files in the page, with the default limits. */
function run(
  files: SourceFiles,
  changes: Partial<BrowserGraderOptions> = {},
): Promise<{ report: Report; frames: number }> {
  return page.evaluate(
    async ([given, sources]) => {
      const window = globalThis as unknown as TestWindow;
      const made = JSON.stringify(given);
      if (window.made !== made) {
        window.lab?.dispose();
        window.lab = window.grader.createBrowserGrader(given);
        window.made = made;
      }
      const report = await (window.lab as BrowserGrader).run(sources, { seed: 7 });
      return { report, frames: document.querySelectorAll("iframe").length };
    },
    [{ ...options, ...changes }, files] as const,
  );
}

/**
 * The part of a report that must be equal in the browser and on the server. It leaves out times,
 * fuel, the engine's name, hidden tests and the engine's own error messages.
 */
function comparable({
  tests,
  realMs: _realMs,
  fuel: _fuel,
  engine: _engine,
  ...rest
}: Report): unknown {
  const hidden = new Set(manifest.tests.filter((test) => test.hidden).map((test) => test.id));
  return {
    ...rest,
    tests: tests
      .filter((test) => !hidden.has(test.id))
      .map(({ realMs: _testMs, failure, ...test }) =>
        failure
          ? {
              ...test,
              failure: {
                ...failure,
                ...(failure.thrown?.startsWith("TypeError") ? { thrown: "TypeError" } : {}),
              },
            }
          : test,
      ),
  };
}

describe.skipIf(lacksChromium)("the browser's grader", () => {
  it("gives the same report as the server, for right, wrong and broken files", async () => {
    const wrong = {
      ...reference,
      "queue.ts": (reference["queue.ts"] ?? "").replace(".shift()", ".pop()"),
    };
    const broken = { ...reference, "queue.ts": "export class Queue {\n  add( {\n}\n" };
    for (const files of [reference, manifest.starter, wrong, broken]) {
      const here = await run(files);
      const there = await pool.grade({ lab: "workqueue", files, seed: 7 });
      expect(comparable(here.report)).toEqual(comparable(there));
    }
  });

  it("reports the stage that runs first early, and gives the same report as in the usual order", async () => {
    const files = { ...manifest.starter, "queue.ts": reference["queue.ts"] ?? "" };
    const usual = (await run(files)).report;
    const { report, early } = await page.evaluate(async (sources) => {
      const early: EarlyResult[] = [];
      const first = { stage: "rate-limited", onResult: (one: EarlyResult) => void early.push(one) };
      const lab = (globalThis as unknown as TestWindow).lab as BrowserGrader;
      return { report: await lab.run(sources, { seed: 7, first }), early };
    }, files);
    expect(comparable(report)).toEqual(comparable(usual));
    const outcomes = (tests: Report["tests"]) => tests.map(({ id, failure }) => ({ id, failure }));
    expect(early.map(({ tests }) => outcomes(tests))).toEqual([
      outcomes(usual.tests.filter(({ group, hidden }) => group === "rate-limited" && !hidden)),
    ]);
  });

  // Browsers hide errors thrown by a script of another origin. The lab's bundle must not count as
  // one.
  it.each([
    ["Promise.reject(new Error('nobody cares'))", "nobody cares"],
    ["(async () => this.clock.sleep(NaN))()", "clock.sleep needs"],
  ])(
    "shows a rejected promise that nobody handled with the test it belongs to: %s",
    async (rejected, said) => {
      const text = reference["queue.ts"] ?? "";
      const files = {
        ...reference,
        "queue.ts": text.replace(
          "  len(): number {",
          `  len(): number {\n    if (this.queue.length === 2) void ${rejected};`,
        ),
      };
      expect(files["queue.ts"]).not.toBe(text);
      const logged = ({ tests }: Report) =>
        tests
          .filter(({ logs }) => logs.some((line) => line.text.includes(said)))
          .map(({ id }) => id);
      const here = logged((await run(files)).report);
      expect(here).toContain("queue.len");
      expect(here).toEqual(logged(await pool.grade({ lab: "workqueue", files, seed: 7 })));
    },
  );

  it("stops an endless loop, names its line, and runs the next files as if nothing had happened", async () => {
    const text = reference["queue.ts"] ?? "";
    const { report } = await run({ ...reference, "queue.ts": `${text}\n  while (true) {}\n` });
    expect(report).toMatchObject({
      verdict: "failed",
      stop: {
        code: "too-slow",
        at: { file: "queue.ts", line: text.split("\n").length + 1, column: 3 },
      },
    });
    const next = await run(reference);
    expect(next.report.verdict).toBe("passed");
  });

  it.each([
    ["loops", "add(item: T): void {", "for (;;);"],
    ["loops while it loads", "", "for (;;);"],
    ["throws while it loads", "", "JSON.parse('');"],
  ])("runs the other stages as the server does, if one file %s", async (_, after, loop) => {
    const files = { ...reference, "queue.ts": reference["queue.ts"]!.replace(after, after + loop) };
    const results = (report: Report) => ({
      stopped: listTestStops(report).map(({ test }) => test),
      passed: report.tests.flatMap((test) =>
        !test.hidden && test.status === "passed" ? test.id : [],
      ),
    });
    const here = results((await run(files)).report);
    expect(here.passed).toEqual(expect.arrayContaining(listTests("bucket")));
    expect(here).toEqual(
      results(await gradeLab(pool, manifest, { lab: "workqueue", files, seed: 7 })),
    );
  });

  it("tells which test was running when a loop was stopped, and when promises had no end", async () => {
    const test = manifest.tests[0]?.id;
    // Each stage is waited for in turn, and two show that the next one runs.
    const tests = manifest.tests.map((one) => ({ ...one, group: one.id === test ? "a" : "b" }));
    const endless = submission({ id: "x", tries: "", call: "for (;;) {}", ends: [] });
    const loop = await run(endless, { lab: asOneStage(manifest) });
    expect(loop.report.stop).toMatchObject({ code: "too-slow", test });
    const promises = await run(
      submission({
        id: "x",
        tries: "",
        call: "const f = () => Promise.resolve().then(f); return f();",
        ends: [],
      }),
      { lab: { ...manifest, tests }, pieces: 10 },
    );
    expect(promises.report.stop).toEqual({ code: "timeout", test });
    expect(listTestStops(promises.report).length).toBeGreaterThan(1);
  });

  it("tells what a test printed before its sandbox was killed", async () => {
    const call = "console.log([7]); const f = () => Promise.resolve().then(f); return f();";
    const files = submission({ id: "x", tries: "", call, ends: [] });
    const { report, observations, totals } = await page.evaluate(
      async ([given, sources]) => {
        const grader = (globalThis as unknown as TestWindow).grader.createBrowserGrader(given);
        const { signal } = new AbortController();
        const only = [given.lab.tests[0]!.id];
        const inspection = await grader.inspect(sources, {
          seed: 1,
          only,
          signal,
          onProgress() {},
        });
        grader.dispose();
        return inspection;
      },
      [{ ...options, pieces: 10 }, files] as const,
    );
    expect(report?.stop?.code).toBe("timeout");
    expect(totals).toBeUndefined();
    expect(observations[0]).toMatchObject({ values: [{ entries: [{ value: { text: "7" } }] }] });
  });

  it("keeps its limits in spite of a debugger statement, if the run is unattended", async () => {
    const call = "debugger; const f = () => Promise.resolve().then(f); return f();";
    const files = submission({ id: "x", tries: "", call, ends: [] });
    const { report } = await run(files, {
      lab: asOneStage(manifest),
      pieces: 10,
      unattended: true,
    });
    expect(report.stop?.code).toBe("timeout");
  });

  it("calls a busy computer busy, not the code wrong", async () => {
    // An endless run that only the overall timeout ends, as on a computer that is too busy.
    const { report } = await run(
      submission({
        id: "x",
        tries: "",
        call: "const f = () => Promise.resolve().then(f); return f();",
        ends: [],
      }),
      { pieces: Infinity, longestMs: 1_000 },
    );
    expect(report).toMatchObject({ verdict: "error", stop: { code: "busy" } });
  });

  it("does not call the computer busy when the sandbox page never arrives", async () => {
    const frame = "/stalled";
    await page.route(`**${frame}`, () => {});
    const { report } = await run(reference, {
      longestMs: 200,
      sandbox: { ...options.sandbox, frame },
    });
    expect(report.stop).toEqual({
      code: "infrastructure",
      message: "/stalled did not load. Check your connection.",
    });
  });

  it("runs what does not need the file that does not compile, as the server does", async () => {
    const files = { ...reference, "rate_limiting.ts": "export class {" };
    const here = (await run(files)).report;
    expect(here.stop).toMatchObject({
      code: "compile-error",
      at: { file: "rate_limiting.ts", line: 1 },
    });
    expect(new Set(here.tests.filter(({ hidden }) => !hidden).map(({ status }) => status))).toEqual(
      new Set(["passed", "not-run"]),
    );
    expect(comparable(here)).toEqual(
      comparable(await pool.grade({ lab: "workqueue", files, seed: 7 })),
    );
  });

  it("runs the files it is given, whichever it has checked before", async () => {
    const verdicts = await page.evaluate(
      async ([given, right]) => {
        const lab = (globalThis as unknown as TestWindow).grader.createBrowserGrader(given);
        await lab.check(right);
        const reports = [await lab.run(given.lab.starter), await lab.run(right)];
        lab.dispose();
        return reports.map(({ verdict }) => verdict);
      },
      [options, reference] as const,
    );
    expect(verdicts).toEqual(["failed", "passed"]);
  });

  it("cancels a run that is superseded, and one that is aborted", async () => {
    const codes = await page.evaluate(
      async ([given, sources, endless]) => {
        const lab = (globalThis as unknown as TestWindow).grader.createBrowserGrader(given);
        const first = lab.run(endless);
        const abort = new AbortController();
        const second = lab.run(endless, { signal: abort.signal });
        const superseded = await first;
        abort.abort();
        const ended = [superseded, await second].map((report) => report.stop?.code);
        const last = await lab.run(sources, { seed: 7 });
        lab.dispose();
        return [...ended, last.verdict];
      },
      [
        options,
        reference,
        { ...reference, "queue.ts": `${reference["queue.ts"]}\nfor (;;) {}` },
      ] as const,
    );
    expect(codes).toEqual(["cancelled", "cancelled", "passed"]);
  });

  it.each([
    ["the sandbox page is missing", { sandbox: { frame: "/nowhere" } }],
    ["the workers' script is missing", { sandbox: { runner: "/nowhere.js" } }],
    ["the lab's bundle is missing", { bundleUrl: "/nowhere.js" }],
  ])(
    "reports a fault of ours when %s",
    async (
      _,
      {
        sandbox,
        bundleUrl,
      }: { sandbox?: Partial<BrowserGraderOptions["sandbox"]>; bundleUrl?: string },
    ) => {
      const { report } = await run(reference, {
        patienceMs: 2_000,
        sandbox: { ...options.sandbox, ...sandbox },
        ...(bundleUrl === undefined ? {} : { bundleUrl }),
      });
      expect(report).toMatchObject({ verdict: "error", stop: { code: "infrastructure" } });
    },
  );

  it("does not blame the student's memory when the compiler dies", async () => {
    const compiler = "/dying.js";
    const body = `onmessage = ({ data }) => { if (data.type === "call") throw new Error("dead"); postMessage({ type: "ready" }); };`;
    await page.route(`**${compiler}`, (route) => route.fulfill({ body }), { times: 1 });
    const { report } = await run(reference, { sandbox: { ...options.sandbox, compiler } });
    expect(report).toMatchObject({ verdict: "error", stop: { code: "infrastructure" } });
  });

  it("keeps the sandbox out of reach: an opaque origin, no network, not to be framed elsewhere", async () => {
    const { policy } = await readSandboxIndex();
    expect(policy).toContain("default-src 'none'");
    expect(policy).toContain("frame-ancestors 'self'");
    expect(policy).not.toMatch(/connect-src|https?:|\*/);
    await run(reference);
    expect(
      await page.evaluate(() =>
        [...document.querySelectorAll("iframe")].map((frame) => frame.getAttribute("sandbox")),
      ),
    ).toEqual(["allow-scripts", "allow-scripts"]);
  });

  it("survives the attacks that make sense here: none passes, and the page stays alive", async () => {
    const findings = await browserAttackFindings(
      async (files, limits) => (await run(files, { ...limits, lab: asOneStage(manifest) })).report,
    );
    expect(findings).toEqual([]);
    expect((await run(reference)).report.verdict).toBe("passed");
  });
});
