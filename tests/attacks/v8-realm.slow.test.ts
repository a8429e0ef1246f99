/**
 * The realm in which recordings are replayed. Each bundle here stands for a bug in our own code that
 * a recording has found. lib/site/gradable/hostile-recordings.slow.test.ts has real recordings.
 */
import { setImmediate } from "node:timers/promises";
import { Script } from "node:vm";
import { expect, it, onTestFinished } from "vitest";
import { runOnV8 } from "@/lib/grader/engine/v8";
import { countedBundle } from "@/scripts/build-tools/cluster/counted-bundle";

/** A bundle that runs `body` with the text of one file, and reports what it returns. */
function bundleOf(body: string): Script {
  return new Script(
    countedBundle(`(function () {
      const file = {};
      let result;
      return {
        define(name, factory) { file.factory = factory; factory(file); },
        start() { (async (text) => { ${body} })(file.text).then((value) => result = value); },
        pump() { return JSON.stringify([{ result }, { type: "done" }]); },
      };
    })()`),
  );
}

function resultOf(bundle: Script, text = ""): unknown {
  const run = runOnV8(bundle, { "recording.json": text }, 10, { seed: 1 });
  return run ? (JSON.parse(run.events[0]!) as [{ result: unknown }])[0].result : "stopped";
}

it.each([
  "while (true);",
  "do continue; while (true)",
  "outer: for (;;) try { for (;;) continue outer; } catch {} finally { continue; }",
  "for (const _ of (function* () { for (;;) yield; })()) {}",
  "const items = [0]; for (const item of items) items.push(item)",
  "const twice = (n) => n && twice(n - 1) + twice(n - 1); twice(99)",
  "(function retry() { try { retry(); } catch { retry(); } })()",
  "for (;;) await 0",
  "await new Promise(() => { const again = () => void Promise.resolve().then(again, again).catch(String); again(); })",
  "return 'x'.repeat(9_000_000)",
])("stops `%s`", (body) => {
  // A run that is stopped leaves rejected promises behind, which the grader's process ignores too.
  const ignore = () => {};
  process.on("unhandledRejection", ignore);
  onTestFinished(() => setImmediate().then(() => void process.off("unhandledRejection", ignore)));
  expect(resultOf(bundleOf(`try { ${body} } catch {}`))).toBe("stopped");
});

it("does not change what a bundle computes", () => {
  const body = `
    const pair = (a) => (b) => ({ a, b });
    let sum = 0;
    for (const key in pair(1)(2)) for (let i = 0; i < 3; i++) if (i) sum += i; else sum += 10
    for (const item of [3, 4]) var last = item;
    return [pair(1)(2), sum, last];`;
  expect(resultOf(bundleOf(body))).toEqual([{ a: 1, b: 2 }, 26, 4]);
});

it("gives each run a fresh realm", () => {
  const bundle = bundleOf(
    "const { seen } = {}; Object.prototype.seen = text; return seen ?? 'nothing';",
  );
  expect([resultOf(bundle, "first"), resultOf(bundle, "second")]).toEqual(["nothing", "nothing"]);
  expect("seen" in {}).toBe(false);
});

it("passes a text on as it is", () => {
  const text = '"}); throw 1; //\u2028`${1}`';
  expect(resultOf(bundleOf("return text;"), text)).toBe(text);
});

it.each([
  "eval(text)",
  "globalThis.constructor.constructor(text)",
  "file.factory.constructor(text)",
  "text.constructor.constructor(text)",
  "new WebAssembly.Module(new Uint8Array([0, 97, 115, 109, 1, 0, 0, 0]))",
  "process",
])("refuses `%s`", (expression) => {
  const body = `try { ${expression}; return "allowed"; } catch (error) { return error.name; }`;
  expect(resultOf(bundleOf(body), "1")).toMatch(/^(Eval|Compile|Reference)Error$/);
});
