import { spawn } from "node:child_process";
import {
  cpSync,
  mkdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from "node:fs";
import { getPriority } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { buildFixture, type Built } from "../__fixtures__/grading";
import {
  createGraderPool,
  type GraderPool,
  type GraderPoolOptions,
  type GradeRequest,
} from "./pool";
import { labSuite } from "./suite";

let lab: Built;
let pool: GraderPool;
const ok = { "probe.ts": "export function run() { return 'ok'; }" };

beforeAll(async () => {
  lab = await buildFixture("probe", { child: true });
  // Endless loops use all their fuel, so a lower limit gives the same verdicts sooner.
  const file = path.join(lab.buildDir, "labs", "probe", "manifest.json");
  writeFileSync(file, readFileSync(file, "utf8").replace(/"limit":2000/, '"limit":100'));
  pool = createGraderPool({ size: 2, buildDir: lab.buildDir });
  pool.warm();
});
afterAll(async () => {
  await pool.close();
  lab.remove();
});

const grade = (source: string, more: Partial<GradeRequest> = {}) =>
  pool.grade({ lab: "probe", files: { "probe.ts": source }, seed: 1, ...more });

describe("a grade", () => {
  test("works in a build behind a symbolic link", async () => {
    const buildDir = `${lab.buildDir}-link`;
    symlinkSync(lab.buildDir, buildDir, "junction");
    const linked = createGraderPool({ size: 1, buildDir });
    onTestFinished(() => linked.close().then(() => unlinkSync(buildDir)));
    expect((await linked.grade({ lab: "probe", files: ok, seed: 1 })).verdict).toBe("passed");
  });

  test.each([
    "function f(n) { return n ? f(n - 1) + 1 : 0; }",
    "export const f = (n) => { for (const step of [1]) if (n) return f(n - step) + 1; return 0; };",
    "const f = (n) => (n ? [n].map((m) => f(m - 2))[0] + 2 : 0);",
    "function* g(n) { if (n) yield* g(n - 1); else yield 5000; } const f = (n) => [...g(n)][0];",
  ])("passes 5,000 nested calls of %s", async (recursion) => {
    const report = await grade(`${recursion} export const run = () => f(5000) === 5000 && "ok";`);
    expect(report.verdict).toBe("passed");
  });

  test("says that endless recursion is too deep, whatever the heap holds", async () => {
    const { tests } = await grade(`const f = (n) => f(n + 1) + 1;
      export function run() {
        const blocks = Array.from({ length: 100 }, () => new Uint8Array(50_000));
        try { f(0); } finally { if (blocks.some((block) => block.includes(1))) return "changed"; }
      }`);
    expect(tests[0]?.failure?.message?.en).toContain("nested too deeply");
  });

  test("answers a Python habit, which changes neither a verdict nor the fuel", async () => {
    const threw = await grade("export function run() {\n  return len('ok');\n}");
    expect(threw.tests[0]?.failure?.habits).toMatchObject([
      { write: "'ok'.length", isCause: true },
    ]);
    const broken = await grade("export function run() {\n  return 'ok'[1:];\n}");
    expect(broken.stop?.habits).toMatchObject([{ write: "'ok'.slice(1)", at: { line: 2 } }]);
    const [warned, plain] = await Promise.all(
      ["-1", "+1"].map((index) => grade(`export function run() { [][${index}]; return 'ok'; }`)),
    );
    expect(warned).toMatchObject({ verdict: "passed", fuel: plain?.fuel });
  });

  test("passes the reference, the same way every time", async () => {
    const reports = await Promise.all(
      [1, 1, 1, 1].map((seed) => pool.grade({ lab: "probe", files: ok, seed })),
    );
    for (const report of reports) {
      expect(report).toMatchObject({
        verdict: "passed",
        lab: "probe",
        seed: 1,
        labVersion: lab.manifest.version,
        engine: lab.engine.name,
      });
      expect([report.fuel, report.traceHash]).toEqual([reports[0]?.fuel, reports[0]?.traceHash]);
    }
  });
  test("fails the starter with what it did, where", async () => {
    const report = await pool.grade({ lab: "probe", files: lab.manifest.starter, seed: 1 });
    expect(report).toMatchObject({
      verdict: "failed",
      tests: [{ status: "failed", failure: { expected: '"ok"', actual: '"starter"' } }, {}, {}],
    });
  });
  test("says where a source does not compile", async () => {
    expect(await grade("export const x = ;")).toMatchObject({
      verdict: "failed",
      stop: { code: "compile-error", at: { file: "probe.ts", line: 1, column: 18 } },
    });
    expect(await grade("module.exports = 1;")).toMatchObject({
      stop: { explanation: { zh: expect.stringContaining("module.exports") } },
    });
  });
  test("of one test is no pass", async () => {
    expect(await pool.grade({ lab: "probe", files: ok, seed: 1, only: ["value"] })).toMatchObject({
      verdict: "failed",
      tests: [{ status: "passed" }, { status: "not-run" }, { status: "not-run" }],
    });
  });
  test("of an unknown lab is an error that names it", async () => {
    for (const name of ["nothing", "../probe", ""]) {
      expect(await pool.grade({ lab: name, files: ok, seed: 1 })).toMatchObject({
        verdict: "error",
        stop: { code: "infrastructure" },
      });
    }
  });
});

describe("hostile code ends in a report, and the next grade is well", () => {
  test.each([
    ["an endless loop while loading", "for (;;) {}", "too-slow"],
    ["an endless loop", "export function run() { for (;;) {} }", "too-slow"],
    [
      "an endless loop that catches",
      "export function run() { for (;;) try { for (;;) {} } catch {} }",
      "too-slow",
    ],
    [
      "an endless generator",
      "export function run() { const g = (function* () { for (;;) yield 1; })(); return [...{ [Symbol.iterator]: () => ({ next: () => { g.next(); return { done: false, value: 0 }; } }) }].length; }",
      undefined,
    ],
    ["an endless microtask loop", "export async function run() { for (;;) await 0; }", "too-slow"],
    [
      "a catastrophic regular expression",
      "export function run() { return /^(a+)+$/.test('a'.repeat(40) + 'b'); }",
      "too-slow",
    ],
    [
      "a thenable that resolves to itself for ever",
      "const t = { then(r: any) { r(t); } };\nexport function run() { return t; }",
      "too-slow",
    ],
    ["deep recursion", "export function run(): unknown { return [run()]; }", undefined],
    [
      "a list without end",
      "export function run() { const a: unknown[] = []; for (;;) a.push(new Array(1000).fill(a)); }",
      undefined,
    ],
    [
      "buffers without end",
      "export function run() { const a: unknown[] = []; for (;;) a.push(new Uint8Array(1e6)); }",
      undefined,
    ],
    ["a string without end", "export function run() { let s = 'x'; for (;;) s += s; }", undefined],
    [
      "running out of memory again and again",
      "export function run() { const a: unknown[] = []; for (;;) try { for (;;) a.push(new Array(1e5).fill(1)); } catch {} }",
      undefined,
    ],
    [
      "a sparse list",
      "export function run() { const a: unknown[] = []; a[4e9] = 1; a.length = 4e9; return a.sort().reverse().join(); }",
      undefined,
    ],
    [
      "deeply nested JSON",
      "export function run() { return JSON.parse('['.repeat(1e6)); }",
      undefined,
    ],
  ])("%s", async (_, source, code) => {
    const report = await grade(source);
    expect(report.verdict).toBe("failed");
    if (code) expect(report.stop?.code).toBe(code);
    expect((await pool.grade({ lab: "probe", files: ok, seed: 1 })).verdict).toBe("passed");
  });

  test.for<[what: string, source: string, fuel?: number]>([
    [
      "replaces all in a long text",
      "const s = 'a'.repeat(2 ** 20); for (;;) s.replaceAll('a', 'b');",
      // Its steps take much longer than the others'.
      25,
    ],
    [
      "searches a long text",
      "const s = 'a'.repeat(2 ** 20); for (;;) s.indexOf('a'.repeat(2 ** 19) + 'b');",
    ],
    [
      "joins a sparse list",
      "const a: unknown[] = []; a.length = 2 ** 32 - 1; return a.join('').length;",
    ],
    ["fills a buffer", "const a = new Uint8Array(2 ** 24); for (;;) a.fill(1);"],
    ["copies a buffer", "const a = new Uint8Array(2 ** 24); for (;;) a.copyWithin(0, 1);"],
  ])(
    "a built-in that %s without end is stopped by what it did, after the same work each time",
    async ([, source, fuel = 100]) => {
      const suite = { ...labSuite(lab.manifest), fuel };
      const [one, other] = await Promise.all(
        [1, 2].map(() => grade(`export function run() { ${source} }`, { suite })),
      );
      expect(one).toMatchObject({
        verdict: "failed",
        stop: { code: "too-slow", test: "value" },
        fuel,
      });
      expect(other?.stop).toEqual(one?.stop);
    },
  );
  test("a neighbour is not hurt", async () => {
    const [bad, good] = await Promise.all([
      grade("for (;;) {}"),
      pool.grade({ lab: "probe", files: ok, seed: 1 }),
    ]);
    expect([bad.verdict, good.verdict]).toEqual(["failed", "passed"]);
  });
});

describe("waiting and ending", () => {
  test("more grades than children wait their turn", async () => {
    const reports = await Promise.all(
      Array.from({ length: 12 }, (_, seed) => pool.grade({ lab: "probe", files: ok, seed })),
    );
    expect(reports.map((report) => [report.verdict, report.seed])).toEqual(
      reports.map((_, seed) => ["passed", seed]),
    );
  });
  test("an aborted grade ends at once, waiting or running, and says so", async () => {
    const small = createGraderPool({ size: 1, buildDir: lab.buildDir });
    const running = new AbortController();
    const waiting = new AbortController();
    const slow = small.grade({
      lab: "probe",
      files: {
        "probe.ts":
          "export function run() { const s = 'a'.repeat(2 ** 20); for (let i = 0; i < 1e5; i++) s.replaceAll('a', 'b' + i); }",
      },
      seed: 1,
      signal: running.signal,
    });
    const queued = small.grade({ lab: "probe", files: ok, seed: 1, signal: waiting.signal });
    waiting.abort();
    expect(await queued).toMatchObject({ verdict: "error", stop: { code: "cancelled" } });
    running.abort();
    expect(await slow).toMatchObject({ verdict: "error", stop: { code: "cancelled" } });
    expect((await small.grade({ lab: "probe", files: ok, seed: 1 })).verdict).toBe("passed");
    await small.close();
    expect(await small.grade({ lab: "probe", files: ok, seed: 1 })).toMatchObject({
      stop: { code: "cancelled" },
    });
  });
});

test("a process that is warmed has made a grade before it takes its first order", async () => {
  const buildDir = path.join(lab.buildDir, "warmed");
  for (const folder of ["labs", "grader"])
    cpSync(path.join(lab.buildDir, folder), path.join(buildDir, folder), { recursive: true });
  const warmed = createGraderPool({ size: 1, buildDir });
  onTestFinished(() => warmed.close());
  warmed.warm();
  // Files that don't compile need no bundle, so only the warm-up can have read it.
  await warmed.grade({ lab: "probe", files: { "probe.ts": "export {" }, seed: 1 });
  rmSync(path.join(buildDir, "labs", "probe", lab.manifest.bundles.full));
  expect(await warmed.grade({ lab: "probe", files: ok, seed: 1 })).toMatchObject({
    verdict: "passed",
  });
});

describe("a child process that is broken or taken over", () => {
  /** A pool whose children run the given script instead of the grader. */
  async function withChild(
    script: string,
    check: (broken: GraderPool) => Promise<void>,
    options: Partial<GraderPoolOptions> = {},
  ): Promise<void> {
    // A comma in the path must not change what the child may do.
    const buildDir = path.join(lab.buildDir, `other, ${others++}`);
    cpSync(path.join(lab.buildDir, "labs"), path.join(buildDir, "labs"), { recursive: true });
    mkdirSync(path.join(buildDir, "grader"));
    writeFileSync(path.join(buildDir, "grader", "child.mjs"), script);
    const broken = createGraderPool({ size: 1, buildDir, ...options });
    await check(broken);
    await broken.close();
  }
  let others = 0;
  const answer = (body: string) =>
    `process.send({ type: "ready" }); process.on("message", (order) => { const { id } = order; const events = (list) => process.send({ type: "events", id, pumps: [[JSON.stringify(list), 0]] }); ${body} });`;

  test.each([
    ["does not start", "throw new Error('no');", "infrastructure", "error"],
    ["dies at work", answer("process.exit(3);"), "infrastructure", "error"],
    [
      "speaks another language",
      answer("process.send({ verdict: 'passed' });"),
      "tampered",
      "failed",
    ],
    ["sends text", answer("process.send('passed');"), "tampered", "failed"],
    [
      "claims an end without tests",
      answer("process.send({ type: 'end', id, fuel: 1 });"),
      "tampered",
      "failed",
    ],
    [
      "claims an end with half the tests",
      answer(
        "events([{ type: 'started', test: 'value' }, { type: 'finished', report: { id: 'value', group: 'g', status: 'passed', hidden: false, virtualMs: 0, logs: [] } }, { type: 'done', traceHash: '0123456789abcdef', virtualMs: 0 }]); process.send({ type: 'end', id, fuel: 1 });",
      ),
      "tampered",
      "failed",
    ],
    [
      "sends events that are none",
      answer(
        "process.send({ type: 'events', id, pumps: [['[{', 0]] }); process.send({ type: 'end', id, fuel: 1 });",
      ),
      "tampered",
      "failed",
    ],
    [
      "sends more than anybody can read",
      answer(
        "process.send({ type: 'events', id, pumps: [['x'.repeat(9e6), 0]] }); process.send({ type: 'end', id, fuel: 1 });",
      ),
      "tampered",
      "failed",
    ],
  ])("%s", async (_, script, code, verdict) => {
    await withChild(script, async (broken) => {
      expect(await broken.grade({ lab: "probe", files: ok, seed: 1 })).toMatchObject({
        verdict,
        stop: { code },
      });
    });
  });

  test.each([
    [
      "answers somebody else's order",
      answer("process.send({ type: 'end', id: id + 1, fuel: 1 });"),
    ],
    ["never gets ready", "setInterval(() => {}, 1e6);"],
  ])("%s: it is given up, and that is our fault", async (_, script) => {
    await withChild(
      script,
      async (broken) => {
        expect(await broken.grade({ lab: "probe", files: ok, seed: 1 })).toMatchObject({
          verdict: "error",
          stop: { code: "infrastructure" },
        });
      },
      { wallMs: 500 },
    );
  });

  test("in the slow lane costs other grades neither their process nor their priority", async () => {
    const script = `import { getPriority } from "node:os"; ${answer("process.send({ type: 'end', id, fuel: 0, stop: order.seed ? { code: 'infrastructure', message: JSON.stringify([process.pid, getPriority()]) } : { code: 'out-of-memory' } });")}`;
    await withChild(
      script,
      async (two) => {
        const where = async (slowLane: boolean) => {
          const { stop } = await two.grade({ lab: "probe", files: ok, seed: 1, slowLane });
          return JSON.parse(stop?.message ?? "") as [pid: number, priority: number];
        };
        const [usual] = await where(false);
        const [slow] = await where(true);
        await two.grade({ lab: "probe", files: ok, seed: 0, slowLane: true });
        const [replacement, priority] = await where(true);
        expect(replacement).not.toBe(slow);
        expect(priority).toBeGreaterThanOrEqual(10);
        expect(await where(false)).toEqual([usual, Math.max(getPriority(), 5)]);
      },
      { size: 2 },
    );
  });

  test("sees no environment and no files outside the build", async () => {
    const look =
      "const tries = {}; for (const [name, attempt] of Object.entries({ read: () => readFileSync('/etc/passwd'), write: () => writeFileSync('/tmp/x', ''), run: () => execSync('true') })) { try { attempt(); tries[name] = 'done'; } catch (error) { tries[name] = error.code; } }";
    await withChild(
      `import { readFileSync, writeFileSync } from "node:fs"; import { execSync } from "node:child_process"; ${look} const env = Object.keys(process.env).filter((key) => !key.startsWith("NODE_")); ${answer("process.send({ type: 'end', id, stop: { code: 'infrastructure', message: JSON.stringify({ tries, env }) }, fuel: 0 });")}`,
      async (broken) => {
        const { stop } = await broken.grade({ lab: "probe", files: ok, seed: 1 });
        const denied = "ERR_ACCESS_DENIED";
        expect(JSON.parse(stop?.message ?? "")).toEqual({
          tries: { read: denied, write: denied, run: denied },
          env: [],
        });
      },
    );
  });
});

test("children end when the process that forked them is killed, though they are stuck in a built-in", async () => {
  const script = path.join(lab.buildDir, "parent.mts");
  const stuck =
    "export function run() { const s = 'a'.repeat(2 ** 20); for (let i = 0; i < 1e6; i++) s.replaceAll('a', 'b' + i); }";
  writeFileSync(
    script,
    `
    import { GraderChild } from ${JSON.stringify(path.join(import.meta.dirname, "child-process.ts"))};
    const child = new GraderChild(${JSON.stringify({ buildDir: lab.buildDir, labsDir: path.join(lab.buildDir, "labs") })}, false);
    child.grade(${JSON.stringify({
      id: 1,
      suite: { ...labSuite(lab.manifest), fuel: 1_000_000 },
      files: { "probe.ts": stuck },
      seed: 1,
    })}, 60_000, () => { process.stdout.write(String(child.pid) + "\\n"); }, undefined);
  `,
  );
  const parent = spawn(process.execPath, ["--import", "tsx", script], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  const pid = await new Promise<number>((resolve) => {
    parent.stdout.once("data", (data: Buffer) => {
      resolve(Number(String(data).split("\n")[0]));
    });
  });
  const alive = () => {
    try {
      process.kill(pid, 0);
      return true;
    } catch {
      return false;
    }
  };
  expect(alive()).toBe(true);
  parent.kill("SIGKILL");
  await expect.poll(alive).toBe(false);
});
