import type { Server } from "node:http";
import path from "node:path";
import type { Browser, Page } from "@playwright/test";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { buildSandbox, readManifest, root } from "@/scripts/shared/built-labs";
import { labSources } from "@/lib/lab-folder/sources";
import { knownMistakes } from "@/scripts/build-tools/known-mistakes";
import { DevTools } from "@/tests/helpers/devtools";
import { freePort } from "@/scripts/shared/free-port";
import { matchingMistakes } from "../../contract/known-mistakes";
import type { LabManifest } from "../../contract/lab";
import type { Report, SourceFiles } from "../../contract/report";
import { testLines, type TestSources } from "../../contract/test-sources";
import type { CompiledModule } from "../compile";
import { applyMutant } from "../mutant";
import { labBundleUrl, readSandboxIndex, sandboxUrls } from "./assets.server";
import type { BrowserGrader, BrowserGraderOptions, BrowserRunOptions } from "./client";
import { fetchLabFile, labFiles } from "./lab-files";
import type { createPreviewRunner, PreviewRunner } from "./preview";
import { lacksChromium, startBrowser, startSite } from "./testing/site";

/** The test page's globals. */
declare const grader: {
  createBrowserGrader(options: BrowserGraderOptions): BrowserGrader;
  createPreviewRunner: typeof createPreviewRunner;
};
declare const held: { lab: BrowserGrader; preview: PreviewRunner; abort: AbortController };

await buildSandbox();
const sandbox = sandboxUrls(await readSandboxIndex());
function labOf(id: string) {
  const lab = readManifest(id) as LabManifest;
  const options = { lab, bundleUrl: labBundleUrl(id, lab.version), sandbox };
  return { ...labSources(path.join(root, "labs", id), lab), lab, options };
}
const queue = labOf("workqueue");

let site: { url: string; server: Server };
let browser: Browser;
let page: Page;
let debugPort: number;

beforeAll(async () => {
  debugPort = await freePort();
  [site, browser] = await Promise.all([
    startSite(),
    startBrowser([`--remote-debugging-port=${debugPort}`]),
  ]);
  page = await browser.newPage();
  await page.clock.install();
  await page.goto(site.url);
  await page.evaluate((options) => {
    Object.assign(globalThis, { held: { lab: grader.createBrowserGrader(options) } });
  }, queue.options);
});

afterAll(async () => {
  await browser.close();
  site.server.close();
});

function run(files: SourceFiles, options: BrowserRunOptions): Promise<Report> {
  return page.evaluate(
    ([sources, given]) => {
      held.abort = new AbortController();
      return held.lab.run(sources, { ...given, signal: held.abort.signal });
    },
    [files, options] as const,
  );
}

const statuses = ({ tests }: Report) =>
  tests.flatMap(({ id, status }) => (status === "not-run" ? [] : [`${id} ${status}`]));
const mutant = (name: string) => queue.mutants.find((each) => each.name === name)!;
const only = ["queue.fifo"];

/** The reference, with a statement at the start of `add`, on line `addLine + 1`. */
const signature = "  add(item: T): void {";
const withInAdd = (statement: string): SourceFiles => ({
  ...queue.solution,
  "queue.ts": queue.solution["queue.ts"]!.replace(signature, `${signature}\n${statement}`),
});
const addLine = queue.solution["queue.ts"]!.split("\n").indexOf(signature) + 1;

it.skipIf(lacksChromium)("runs only the selected tests, which never passes the lab", async () => {
  const report = await run(queue.solution, { only });
  expect(statuses(report)).toEqual(["queue.fifo passed"]);
  expect(report.verdict).toBe("failed");
  expect(report.stop).toBeUndefined();
});

it.skipIf(lacksChromium)(
  "finds the line of the test at which it failed, in sources without hidden tests",
  async () => {
    const sources = await fetchLabFile<TestSources>(
      site.url + queue.options.bundleUrl,
      labFiles.testSources(queue.lab.version),
    );
    const linesOf = async (files: SourceFiles, test: string) => {
      const stack = await page.evaluate(([a, b]) => held.lab.locate(a, b, 1), [
        files,
        test,
      ] as const);
      return testLines(sources, stack).map(
        (at) => sources.files.find((file) => file.path === at.path)?.text.split("\n")[at.line - 1],
      );
    };
    const assertion = await linesOf(applyMutant(queue.solution, mutant("no-dedup")), "queue.dedup");
    expect(assertion[0]).toContain(".toBe(");
    expect(assertion.at(-1)).toContain("scene.expectLen(2,");
    const exception = await linesOf(withInAdd('throw new Error("no");'), "queue.fifo");
    expect(exception.at(-1)).toContain('scene.add("api", "db", "dns")');

    expect(sources.files.filter((file) => /hidden|solution|\.\./.test(file.path))).toEqual([]);
    const hidden = queue.lab.tests.filter((test) => test.hidden);
    expect(hidden).not.toEqual([]);
    for (const { id } of hidden) expect(JSON.stringify(sources)).not.toContain(id);
  },
);

it.skipIf(lacksChromium)(
  "recognizes a known mistake in other code, and not in the starter or in another bug",
  async () => {
    const mutants = [mutant("lifo"), mutant("no-dedup")];
    const { known } = await knownMistakes(
      { ...queue, mutants },
      queue.lab,
      path.join(root, "build"),
    );
    const hints = async (files: SourceFiles) => {
      const { failure } = (await run(files, { only })).tests[0]!;
      return matchingMistakes(known, "queue.fifo", failure!).map(({ en }) => en);
    };
    const pushesInFront = queue.solution["queue.ts"]!.replace("#items.push(", "#items.unshift(");
    const backwards = pushesInFront.replace("this.#head * 2 >= this.#items.length", "true");
    expect(await hints({ ...queue.solution, "queue.ts": backwards })).toEqual([
      mutants[0]?.mistake,
    ]);
    expect(await hints(queue.starter)).toEqual([]);
    expect(await hints(withInAdd('if (item === "db") return;'))).toEqual([]);
    expect(Object.keys(known[0] ?? {})).toEqual(["test", "fingerprint", "description"]);
  },
);

describe.skipIf(lacksChromium)("the kubelet's preview", () => {
  const kubelet = labOf("kubelet");
  const preview = kubelet.lab.preview!;
  beforeAll(() =>
    page.evaluate(
      ([options, given]) => void (held.preview = grader.createPreviewRunner(options, given)),
      [kubelet.options, preview] as const,
    ),
  );
  afterAll(() => page.evaluate(() => held.preview.dispose()));

  async function play(files: SourceFiles, scenario: string, own: string[]) {
    const report = await page.evaluate(
      ([sources, id, stages]) =>
        held.preview.run(sources, {
          scenario: id,
          own: new Set(stages),
          signal: new AbortController().signal,
        }),
      [files, scenario, own] as const,
    );
    expect(report.verdict).toBe("failed");
    expect(report.stop).toBeUndefined();
    const { trace, logs, failure } = report.tests.find(({ id }) => id === scenario)!;
    expect(trace?.truncated).toBe(false);
    return JSON.stringify({ trace, logs, failure });
  }

  it("runs every scenario with the references, before any stage is written", async () => {
    for (const { id } of preview.scenes) {
      const shown = await play(kubelet.starter, id, []);
      expect(shown).toContain('"phase":"Running"');
      expect(shown).not.toMatch(/"failure":\{|Uncaught/);
    }
  });

  it("runs the student's code for the stages that they have started", async () => {
    const stageOne = { ...kubelet.starter, "restarts.ts": kubelet.solution["restarts.ts"]! };
    expect(await play(stageOne, "crashing", ["restarts"])).toContain("CrashLoopBackOff");
    expect(await play(kubelet.starter, "crashing", ["restarts"])).toContain("not written yet");
  });

  it("publishes the references without their comments and layout", async () => {
    const references = await fetchLabFile<CompiledModule[]>(
      site.url + kubelet.options.bundleUrl,
      labFiles.previewReferences(preview.version),
    );
    expect(references.length).toBe(kubelet.lab.files.filter((file) => !file.readonly).length);
    for (const { code } of references) expect(code).not.toMatch(/\/\*\*|\n\s/);
  });
});

describe.skipIf(lacksChromium)("with the developer tools open", () => {
  let tools: DevTools;
  beforeAll(async () => {
    await page.evaluate((options) => {
      held.lab.dispose();
      // The smallest budget: any run that is measured for a moment ends as too slow.
      held.lab = grader.createBrowserGrader({ ...options, pieces: 1 });
    }, queue.options);
    // Students open the tools late, when the sandbox exists already.
    await run(queue.solution, { only, debug: true });
    const version = await fetch(`http://127.0.0.1:${debugPort}/json/version`);
    const found = (await version.json()) as { webSocketDebuggerUrl: string };
    tools = await DevTools.attach(found.webSocketDebuggerUrl, "browser");
  });
  afterAll(() => tools.close());

  it("pauses at a debugger statement in the student's TypeScript, for as long as they like", async () => {
    const running = run(withInAdd("debugger; // 暂停 as T"), {});
    const pause = await tools.nextPause();
    expect(pause).toMatchObject({
      file: "reconcile://workqueue/queue.ts",
      line: addLine + 1,
      text: "debugger; // 暂停 as T",
    });
    expect(await pause.evaluate("item")).toBe("api");
    expect(await pause.evaluate("typeof postMessage + typeof importScripts")).toBe(
      "undefinedundefined",
    );
    await page.clock.runFor(10 * 60_000);
    await pause.finish();
    expect((await running).verdict).toBe("passed");
  });

  it("waits for breakpoints before a debug run, and stops at them", async () => {
    const running = run(queue.solution, { only, debug: true });
    const first = await tools.nextPause();
    expect(first.file).toBe("set-your-breakpoints.js");
    await first.setBreakpoint("student/queue.ts", addLine + 1);
    await first.resume();
    await (await tools.nextPause()).resume();
    const second = await tools.nextPause();
    expect(second).toMatchObject({ file: "reconcile://workqueue/queue.ts", line: addLine + 1 });
    expect(await second.evaluate("item")).toBe("db");
    await second.finish();
    expect(statuses(await running)).toEqual(["queue.fifo passed"]);
  });

  it("still ends an endless loop, and lets the student stop any other run", async () => {
    const looping = run(withInAdd("debugger; for (;;) {}"), { only });
    await (await tools.nextPause()).finish();
    expect((await looping).stop).toMatchObject({ code: "too-slow", at: { line: addLine + 1 } });

    const paused = run(queue.solution, { only, debug: true });
    await tools.nextPause();
    await page.evaluate(() => held.abort.abort());
    expect((await paused).stop?.code).toBe("cancelled");
    expect((await run(withInAdd("if (false) debugger;"), {})).verdict).toBe("passed");
  });
});
