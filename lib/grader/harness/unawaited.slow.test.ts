import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { describeMissingAwait } from "../../contract/missing-await";
import type { Failure, Report } from "../../contract/report";
import { buildFixture, type Built } from "../__fixtures__/grading";

let lab: Built;
beforeAll(async () => {
  lab = await buildFixture("probe");
});
afterAll(() => {
  lab.remove();
});

/** A program whose `body` starts in line 3. Its test fails unless it returns "ok". */
const program = (body: string) => ({
  "probe.ts": `const load = async (n = 1) => ({ n });\nexport async function run() {\n${body}\n}`,
});

const firstFailure = ({ tests }: Report): Failure | undefined => tests[0]?.failure;

/** Grades in QuickJS and in V8, which must agree on the message and the lines. */
async function failureOf(body: string): Promise<Failure | undefined> {
  const server = await lab.grade(program(body));
  const browser = await lab.gradeInV8(program(body));
  expect(server.stop).toBeUndefined();
  expect(firstFailure(browser)?.message).toEqual(firstFailure(server)?.message);
  expect(firstFailure(browser)?.missingAwaits).toEqual(firstFailure(server)?.missingAwaits);
  expect(browser.traceHash).toBe(server.traceHash);
  return firstFailure(server);
}

async function namedLines(body: string): Promise<number[]> {
  const failure = await failureOf(body);
  expect(failure).toBeDefined();
  return failure?.missingAwaits?.map(({ at }) => at.line) ?? [];
}

describe("a failed test names a missing await", () => {
  test("without changing its own message or position", async () => {
    const named = await failureOf("\n  load();");
    const plain = await failureOf("");
    const missingAwaits = [{ at: { file: "probe.ts", line: 4, column: 3 }, mistake: "call" }];
    expect(named).toEqual({ ...plain, missingAwaits });
  });

  test.each([
    ["is used as a value", "const one: any = load();\nreturn one.n.toFixed();", /A call there/],
    ["is a condition", "if (!load()) return 'ok';", /A call there/],
    ["is awaited too late", "await (load() as any).n;", /A call there/],
    ["only has a callback", "load().then(() => {}).finally(() => {});", /A call there/],
    ["is a value beside an awaited one", "const a: any = load(), b = load(); await b;", /A call/],
    ["has a handler, but is used", "const one: any = load().catch(() => {}); one.n;", /A call/],
    ["is constructed", "new Promise(() => {});", /A call there/],
    ["is an async callback's", "[1].forEach(async (n) => { await load(n); });", /for\.\.\.of/],
    ["is in a plain callback", "[1].forEach((n) => { load(n); });", /for\.\.\.of/],
    ["is in an awaited array", "await [1].map((n) => load(n));", /for\.\.\.of/],
    ["is a variable in try", "const p = load(); try { return p; } finally {}", /return await/],
    ["is rejected past a catch", "try { return Promise.reject(1); } catch {}", /return await/],
  ])("if the promise %s", async (_, body, advice) => {
    const missing = (await failureOf(body))?.missingAwaits ?? [];
    const message = missing.map((each) => describeMissingAwait(each).en).join();
    expect(message).toContain("`await` missing at probe.ts:3?");
    expect(message).toMatch(advice);
  });

  test("for three lines at most", async () => {
    expect(await namedLines("load();\n".repeat(5))).toEqual([3, 4, 5]);
  });
});

test("promises that are awaited later, or dropped on purpose, are not named", async () => {
  const body = `void load();
    void load().then(() => {});
    const later = load();
    await Promise.all([load(), ...[1].map((n) => load(n)), ...[1].map(async (n) => n)]);
    await Promise.race([load(), new Promise(() => {})]);
    await later;
    await (async () => { return load(); })();
    try { return await load(); } finally {}`;
  expect(await namedLines(body)).toEqual([]);
});

test.each([
  ["has a rejection handler", "load().catch(() => {}).finally(() => {});"],
  ["has both handlers", "load().then(() => {}, () => {});"],
  ["is a callback on another", "const p = load(); p.then(() => {}); await Promise.race([p]);"],
  ["would be awaited later", "const p = load(); if (p) return 'early'; await p;"],
  ["is kept for another method", "const o = { async stop() { await this.p; } }; o.p = load();"],
  ["is returned past a catch, and is fulfilled", "try { return load(); } catch {}"],
])("a promise is not named if it %s", async (_, body) => {
  expect(await namedLines(body)).toEqual([]);
});

test("a dropped promise does not fail a test, and its rejection is still logged", async () => {
  const report = await lab.grade(program("Promise.reject(new Error('lost'));\nreturn 'ok';"));
  expect(report.verdict).toBe("passed");
  expect(report.tests[0]?.logs[0]?.text).toContain("lost");
});

test("an observed promise takes as many microtasks as any other", async () => {
  const body = `const order: string[] = [];
    const observed = load();
    const [plain] = Array.from([1], load);
    await Promise.all([
      (async () => { await observed; order.push("observed"); })(),
      (async () => { await plain; order.push("plain"); })(),
    ]);
    return order.join() === "observed,plain" ? "ok" : order;`;
  expect(await failureOf(body)).toBeUndefined();
});

test("a hidden test names no line", async () => {
  const { tests } = await lab.grade(program("load();"));
  expect(tests.at(-1)?.failure).toEqual({ code: "hidden" });
});

test("code that calls the observer itself gets an ordinary failure", async () => {
  const body = `for (const line of [-1, 1.5, NaN, "x".repeat(9000), {}, 1e15])
      void __result(Array.from([1], load)[0], line, "__proto__");
    Object.freeze(Array.from([1], load)[0]);`;
  expect(await namedLines(body)).toEqual([]);
});
