// @isolated: `pumpTests` keeps listening for unhandled rejections, which hides them from Vitest.
import { describe, expect, it } from "vitest";
import { chooseSite, coverLines, findSitesOnLine } from "../../contract/coverage";
import type { Site, Visit, Watch } from "../../contract/inspection";
import { formatValue } from "../../contract/value";
import { takeSnapshot } from "./snapshot";
import { inspectScript } from "./testing/script";

/** Picks the line that ends in `// ?`, as the page does. */
async function pickLine(text: string, { kind, ...more }: Partial<Watch & Pick<Site, "kind">> = {}) {
  const line = text.split("\n").findIndex((code) => code.endsWith("// ?")) + 1;
  const sites = findSitesOnLine(await inspectScript(text), { file: "a.ts", line });
  const site = chooseSite(sites.filter((each) => !kind || each.kind === kind))!;
  const watch = { site: site.id, total: site.visits, ...more };
  const { observations, report, totals } = await inspectScript(text, watch);
  const visits = observations.filter((each) => each.type === "visit");
  return { visits, totals, shown: visits.map(summarize), result: report.tests[0]?.result };
}

function summarize({ variables, steps, isFinished }: Visit): string {
  const values = variables
    .filter(({ isUsed, before, after }) => isUsed && (before ?? after))
    .map(({ name, before, after }) => {
      const texts = [before, after].flatMap((value) => (value ? formatValue(value) : []));
      return `${name} = ${texts.join(" → ")}`;
    });
  const results = steps.map(({ kind, value }) => `${kind} ${formatValue(value)}`);
  return [...values, ...results, ...(isFinished ? [] : ["unfinished"])].join("; ");
}

describe("sites", () => {
  it("include an operand that starts beside its operator and continues below", async () => {
    const text = `export function main() {
      return main.name ?? {
        values: new Map(),
      };
    }`;
    const survey = await inspectScript(text);
    expect(findSitesOnLine(survey, { file: "a.ts", line: 3 })).toMatchObject([{ visits: 0 }]);
    expect(coverLines(survey, "a.ts", text).get(3)?.unreached).toEqual([[8, 26]]);
  });

  it("have the names of functions and methods", async () => {
    const { sites } = await inspectScript(`class Raft {
      constructor() {}
      #send() {}
    }
    const tick = () => [1].map((n) => n);
    export function main() {}`);
    const names = sites.flatMap(({ name }) => name ?? []);
    expect(names).toEqual(["constructor", "#send", "tick", "main"]);
  });
});

describe("a preview", () => {
  it("shows an object's keys before the contents of its first field", () => {
    const pod = { metadata: { name: "a", namespace: "default", resourceVersion: "2" } };
    const value = takeSnapshot({ list: [pod, pod], keys: new Set(["a"]), items: 3 }, 100);
    expect(formatValue(value, 70)).toMatch(/^{ list: .*, keys: .*, items: 3 }$/);
    expect(formatValue(value, 0)).toBe("{ … }");
  });
});

describe("a line's values", () => {
  it("are those of each moment, before and after the line", async () => {
    const { shown } = await pickLine(`export function main() {
      const seen = new Map();
      for (const pod of [{ name: "a" }, { name: "b" }]) {
        const size = seen.set(pod.name, new Set([1])).size; // ?
      }
      seen.clear();
    }`);
    expect(shown).toEqual([
      'size = 1; seen = Map {} → Map { "a" => Set { 1 } }; pod.name = "a"',
      'size = 2; seen = Map { "a" => Set { 1 } } → Map { "a" => Set { 1 }, "b" => Set { 1 } }; pod.name = "b"',
    ]);
  });

  it("include private fields, closures and `this`, but no variable before its declaration", async () => {
    const { shown, visits } = await pickLine(`class Queue {
      #items = ["a"];
      limit(max: number, unused: string) {
        return () => {
          if (this.#items.length > max) return; // ?
          const later = 1;
        };
      }
    }
    export const main = () => new Queue().limit(3, "x")();`);
    expect(shown).toEqual(["this.#items.length = 1; max = 3; decides false"]);
    const others = visits[0]!.variables.flatMap(({ isUsed, before }) =>
      !isUsed && before ? formatValue(before) : [],
    );
    expect(others).toEqual(['Queue { #items: ["a"] }', '"x"']);
  });

  it("include what a getter has returned to the line itself", async () => {
    const { shown, result } = await pickLine(`export function main() {
      let calls = 0;
      const state = { get vote() { return { term: ++calls }; } };
      if (state.vote.term > 5 && state.vote.other) return; // ?
      return calls;
    }`);
    expect(shown).toEqual(["state.vote.term = 1; state.vote.other = [getter]; decides false"]);
    expect(result).toBe(1);
  });

  it("name the part of a path that is missing, on a line that throws", async () => {
    const { shown } = await pickLine(`export function main() {
      const pod = { spec: {} };
      return pod.spec.resources.requests.cpu; // ?
    }`);
    expect(shown).toEqual(["pod.spec.resources = undefined; unfinished"]);
  });

  it("keep a property's name when the line removes its object", async () => {
    const { shown } = await pickLine(`export function main() {
      let pod = { owner: "web" };
      pod = new Map().get(pod.owner); // ?
    }`);
    expect(shown[0]).toContain('pod = { owner: "web" } → undefined; pod.owner = "web";');
  });

  it("include what a getter has returned to a loop's condition", async () => {
    const { shown } = await pickLine(
      `export function main() {
      const queue = { items: [1], get length() { return this.items.length; } };
      while (queue.length > 0) queue.items.pop(); // ?
    }`,
      { kind: "condition" },
    );
    expect(shown).toEqual(["queue.length = 1; decides true", "queue.length = 0; decides false"]);
  });

  it("keep overlapping calls apart, each with its time and process", async () => {
    const { shown, visits } = await pickLine(`async function wait(clock, ms) {
      const woke = await clock.sleep(ms).then(() => ms * 2); // ?
    }
    export async function main(t) {
      const sim = t.sim();
      sim.spawn("slow", ({ clock }) => wait(clock, 50));
      sim.spawn("fast", ({ clock }) => clock.sleep(5).then(() => wait(clock, 10)));
      await sim.run();
      void wait(sim.clock, 1);
    }`);
    expect(visits.map(({ virtualMs, process }) => [virtualMs, process])).toEqual([
      [0, "slow"],
      [5, "fast"],
      [50, undefined],
    ]);
    expect(shown.join("\n")).toMatch(/^woke = 100;.*\nwoke = 20;.*\n.*unfinished$/);
  });

  it("are a function's arguments and result, on its first line", async () => {
    const { shown } = await pickLine(`function half(n: number) { // ?
      if (n % 2) throw new RangeError("odd");
      return n / 2;
    }
    export const main = () => half(half(2));`);
    expect(shown).toEqual(["n = 2; returns 1", "n = 1; fails RangeError: odd"]);
  });

  it("are there for a function that declares an inner function's name twice", async () => {
    const { shown } = await pickLine(`export function main() { // ?
      const two = 2;
      function f() { return 1; }
      function f() { return two; }
      if (!two) { var g; }
      return [f(), f.name, g()];
      function g(): number;
      function g() { return 3; }
    }`);
    expect(shown).toEqual(['returns [2, "f", 3]']);
  });

  it("have the time of a manual clock, and no time without a clock", async () => {
    const { visits } = await pickLine(`function look() {} // ?
    export async function main(t, ManualClock) {
      look();
      const clock = new ManualClock();
      look();
      const sim = t.sim();
      clock.setTimer(30, look);
      clock.advanceTo(100);
      look();
      new ManualClock();
      clock.advanceTo(200);
      look();
      await sim.advance(7);
      look();
    }`);
    expect(visits.map(({ virtualMs }) => virtualMs)).toEqual([undefined, 0, 30, 100, 200, 7]);
  });

  it("are the first and the last of a hot line", async () => {
    const { shown } = await pickLine(`export function main() {
      for (let i = 0; i < 100_000; i++) {} // ?
    }`);
    expect(shown).toHaveLength(50);
    expect(shown.slice(24, 26)).toEqual(["i = 24", "i = 99975"]);
    expect(shown.at(-1)).toBe("i = 99999");
  });

  it("are not counted by process for millions of visits, which would take too long", async () => {
    const { visits, totals } = await pickLine(`export function main() {
      for (let i = 0; i < 1_000_001; i++) {} // ?
    }`);
    expect([visits.at(-1)?.number, totals.processes]).toEqual([1_000_001, []]);
  });

  it("include any batch in the middle, and no visit twice", async () => {
    const text = `export function main() {
      for (let i = 1; i <= 1_200; i++) {} // ?
    }`;
    const { visits, shown } = await pickLine(text, { starts: [600, 10] });
    expect(shown).toEqual(visits.map(({ number }) => `i = ${number}`));
    expect(shown).toHaveLength(34 + 25 + 25);
    expect(shown.slice(33, 35)).toEqual(["i = 34", "i = 600"]);
  });

  it("can be narrowed to one process, or to the test itself", async () => {
    const text = `function look() {} // ?
    export async function main(t) {
      const sim = t.sim();
      for (const name of ["a", "b"])
        sim.spawn(name, async ({ clock }) => {
          for (let i = 0; i < 100; i++) await clock.sleep(10).then(look);
        });
      await sim.run();
      look();
    }`;
    const all = await pickLine(text, { starts: [26, 51, 76, 101, 126, 151, 176] });
    expect(Object.fromEntries(all.totals.processes)).toEqual({ a: 100, b: 100, "": 1 });
    const numbers = all.visits.flatMap(({ process, number }) => (process === "b" ? number : []));

    const { visits } = await pickLine(text, { process: "b", total: 100, starts: [40] });
    expect(visits).toHaveLength(75);
    expect([0, 25, 74].map((index) => visits[index]?.rank)).toEqual([1, 40, 100]);
    for (const { number, rank } of visits) expect(number).toBe(numbers[rank - 1]);
    expect((await pickLine(text, { process: "" })).visits).toMatchObject([
      { number: 201, rank: 1 },
    ]);
  });

  it.each([
    "for (let i = 0; i < 3; i++) n++; // ?",
    "for (const i of [1, 2, 3]) n++; // ?",
    "for (;;) if (++n === 3) break; // ?",
    "while (n < 3) { n++; } // ?",
    "while (n < 9) { if (++n === 3) break; } // ?",
    "do { // ?\n if (++n === 3) break; } while (n < 9);",
  ])("are three for a loop of three iterations: %s", async (loop) => {
    const { visits } = await pickLine(`export function main() {\nlet n = 0;\n${loop}\n}`);
    expect(visits).toHaveLength(3);
  });

  it("are those of the condition for a loop without an iteration", async () => {
    const { shown } = await pickLine(`export function main() {
      for (let i = 5; i < 3; i++) {} // ?
    }`);
    expect(shown).toEqual(["i = 5; decides false"]);
  });

  it("leave out an attempt that the test discards", async () => {
    const { shown, totals } = await pickLine(`export const main = (t) => t.seeds(3, () => {
      const n = 1; // ?
      t.fail("no");
    });`);
    expect(shown).toEqual(["n = 1"]);
    expect(totals.processes).toEqual([["", 1]]);
  });

  it("include a module's constants, although the test has discarded their loading", async () => {
    const { shown } = await pickLine(`const most = 10; // ?
    export const main = (t) => t.forgetOutput();`);
    expect(shown).toEqual(["most = 10"]);
  });

  it("are bounded for cyclic, huge and deep values, and keep the fields beside them", async () => {
    const { visits, shown } = await pickLine(`export function main() {
      const all: any = { list: Array(1e6).fill(Array(1e3).fill(0)), text: "x".repeat(1e6), n: -0 };
      all.self = all;
      for (let i = 0; i < 1e5; i++) all.deep = [all.deep];
      void all; // ?
    }`);
    expect(visits[0]?.variables[0]?.before?.entries?.[0]?.value.omitted).toBe(999_900);
    expect(shown[0]).toContain("n: -0, self: [circular]");
    expect(JSON.stringify(visits).length).toBeLessThan(100_000);
  });

  it("show the data of given code, but none of its lines", async () => {
    const text = `import { Given } from "./given";
    export function main() {
      const given = new Given(); // ?
    }`;
    expect((await pickLine(text)).shown).toEqual(["given = Given { open: ƒ open(), #key: 1 }"]);
    const { sites } = await inspectScript(text);
    expect(sites.filter(({ file }) => file !== "a.ts")).toEqual([]);
  });
});

describe("looking", () => {
  it("calls no getter, trap, iterator or conversion", async () => {
    const { shown, result } = await pickLine(`let calls = 0;
    const call = () => void calls++;
    const traps = new Proxy({}, { get: call });
    class Odd extends Map { get size() { return call(); } [Symbol.iterator]() { call(); } static get name() { return call(); } }
    class Failure extends Error { get message() { return call(); } }
    class Pattern extends RegExp { get global() { return call(); } }
    class Owner {
      get #lazy() { return call(); }
      look(plain, proxy, all) {
        return false && [this.#lazy, plain.lazy.x, proxy.a, proxy.b, all]; // ?
      }
    }
    export function main() {
      const plain = { get lazy() { return call(); }, toJSON: call, toString: call, then: call };
      const proxy = new Proxy({ a: 1 }, traps);
      const iterator = [7].values();
      const list = Object.defineProperty([], 0, { get: call });
      new Owner().look(plain, proxy, [
        plain, proxy, Object.create(proxy), new Proxy(call, traps), Proxy.revocable([], traps),
        new Odd([[proxy, 1]]), new Failure(), new Pattern("a"), iterator, list, new Date(0),
        Object.create(Map.prototype), new Uint8Array(1),
      ]);
      return [calls, ...iterator];
    }`);
    expect(result).toEqual([0, 7]);
    expect(shown[0]).toContain(
      "this.#lazy = [getter]; plain.lazy.x = [getter]; proxy.a = 1; proxy.b = [proxy]",
    );
    expect(shown[0]).toContain(
      "/a/, Array Iterator, [[getter]], 1970-01-01T00:00:00.000Z, [unreadable], Uint8Array [0]]",
    );
  });

  it("changes nothing at any site of unusual syntax", async () => {
    const text = `enum Kind { A = 1, B = A * 2 }
    namespace Space { export const n = (<number>2) ** 2; export function f() {} }
    export let total = 0
    export const { a, b = 2 } = { a: 1 } as any
    abstract class Base {constructor(protected x: number){} abstract g(): void}
    class Sub extends Base {#n = this.x ? 1 : 2
      static #count = 0; f = () => this.#n
      constructor(private y: number) {super(y);Sub.#count++}
      g(){} *each() { yield this.y as number }
    }
    function twice(n) { return inner(); function inner() { return n * 2 } }
    async function lost() { try { return Promise.resolve(1) } catch{} finally {total++} }
    export async function main(t) {
      outer: for (const i of [1, 2]) for (const k in [1]) if (i > 1) continue outer; else total += i as number
      do total++; while (total < 3)
      for(;;)break
      const o: any = { p: 1 }; [o.q, { r: o.r = o.p }] = [o.p++, {}]; total += o?.p ** o.q + (delete o.r ? o.p : 0)
      while (total-- > 5);
      switch (total) { case 1:case 2:total **= 2;default:}
      if (a) debugger; else if (b) var v = 1; else return
      const curry = (x) => (y) => ({ x, y }) satisfies object // comment
      ;[1].forEach(async (n) => lost())
      lost()
      const both = a &&
        await lost()
      t.setResult([total, Kind.B, Space.n, Space.f(), twice(1), curry.name, curry(1)(2), new Sub(1).f(), [...new Sub(2).each()], both]);
      throw(new Error("end"))
    }`;
    const plain = await inspectScript(text, undefined, { withoutProbes: true });
    expect(plain.report.stop).toBeUndefined();
    expect(plain.report.tests[0]?.failure?.thrown).toBe("Error: end");
    const { sites, totals } = await inspectScript(text);
    for (const [index, { id }] of sites.entries()) {
      const { report, observations } = await inspectScript(text, { site: id });
      expect(report, id).toEqual(plain.report);
      expect(observations, id).toHaveLength(totals.visits[index]!);
    }
  });
});

it("finds the code that never ran, also within a line", async () => {
  const text = `function unused() {
    return 1;
  }
  export function main() {
    for (const pod of []) unused();
    if (!main) return 0;
    return main ? "yes" : "no";
  }`;
  const lines = coverLines(await inspectScript(text), "a.ts", text);
  const unreached = [...lines].map(([line, { visits, unreached: ranges }]) => [
    visits,
    ...ranges.map((range) => text.split("\n")[line - 1]?.slice(...range)),
  ]);
  expect(unreached).toEqual([
    [0, "function unused() {"],
    [0, "return 1;"],
    [0, "}"],
    [1],
    [1, "unused();"],
    [1, "return 0;"],
    [1, '"no"'],
  ]);
});

describe("the console", () => {
  async function listPrinted(text: string): Promise<string[]> {
    const { observations } = await inspectScript(text);
    return observations
      .filter((each) => each.type === "printed")
      .map(({ at, values }) => `${at?.line}: ${values.map((each) => formatValue(each)).join(" ")}`);
  }

  it("has whole values as they were, each once and with its line", async () => {
    const pod = "{ spec: { containers: [{ resources: { requests: { cpu: 1 } } }] } }";
    const text = `console.log("loaded");
    export function main() {
      const pod = ${pod};
      console.log("%s has %d", "web", 1.5, pod);
      pod.spec = {};
    }`;
    expect(await listPrinted(text)).toEqual(['1: "loaded"', `4: "web has 1" ${pod}`]);
    const { report } = await inspectScript(text);
    expect(report.tests[0]?.logs[1]?.text).toBe(`web has 1 ${pod}`);
  });

  it("keeps the first lines of a flood, and counts them all", async () => {
    const text = "export function main() { for (let i = 0; i < 250; i++) console.log(i); }";
    const { observations, totals } = await inspectScript(text);
    expect([observations.length, totals.printed]).toEqual([200, 250]);
  });

  it("has what a module printed before it failed to load", async () => {
    expect(await listPrinted("console.log([1]); throw 1;")).toEqual(["1: [1]"]);
  });
});
