import { beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { publishFiles, type PublishedLab } from "../../__fixtures__/vitest-lab";
import { declarationOf, testLines, type TestSources } from "../../../contract/test-sources";
import { TooSlowError } from "../lab-error";

const code = {
  "starter/work.ts": "export const twice = (n: number) => n;",
  "solution/work.ts": "export const twice = (n: number) => 2 * n;",
};
const wrong = { "work.ts": code["starter/work.ts"] };

describe("a folder with Jest files", () => {
  let lab: PublishedLab;
  beforeAll(async () => {
    lab = await publishFiles({
      ...code,
      "starter/given.ts": "export const one = 1;",
      "README.md": "# Doubling\n\nWrite `twice`. Then rest.\n",
      "README.zh.md": "# 翻倍\n\n实现 `twice`。然后休息。\n",
      "lab.ts": `export default { stages: { late: 40 }, stageTitles: { late: { zh: "稍后" } },
        tests: { "twice > keeps 0": { id: "zero", title: { zh: "零不变" } } } };`,
      "2-basics.test.ts": `import { describe, expect, it, xit } from "@jest/globals";
        import { twice } from "../src/work.js";
        describe("twice", () => {
          it("keeps 0", () => expect(twice(0)).toBe(0));
          xit("doubles", () => {
            expect([twice(3)]).toEqual([6]);
          });
          it.todo("triples");
        });`,
      "basics.hidden.test.ts": `import { twice } from "./solution/work";
        it("makes 987654", () => expect(twice(493827)).toBe(987654));`,
      "10-late.spec.js": `const { twice } = require("./work");
        it("calls back", (done) => { setTimeout(() => done(twice(1) !== 2), 4000); });
        it("calls back once", (done) => { for (let n = twice(1); n < 3; n++) done(); });
        it("is in time", () => new Promise((resolve) => setTimeout(resolve, 8000 / twice(1))));
        it("forgets a timer", () => { setTimeout(() => expect(twice(1)).toBe(2), 10); });
        it("forgets a promise", () => { Promise.resolve(1).then((n) => expect(twice(n)).toBe(2)); });`,
    });
  });

  it("becomes a manifest, with the few things that lab.ts says", () => {
    expect(lab.manifest).toMatchObject({
      title: { en: "Doubling", zh: "翻倍" },
      summary: { en: "Write twice.", zh: "实现 twice。" },
      files: [{ path: "work.ts" }, { path: "given.ts", readonly: true }],
      stages: { basics: 15, late: 40 },
      groups: [{ id: "basics" }, { title: { en: "Stage 2: late", zh: "阶段 2：稍后" } }],
      startsAt: "basics.twice-doubles",
    });
    expect(lab.manifest.tests[0]).toMatchObject({
      id: "zero",
      title: { en: "keeps 0", zh: "零不变" },
    });
  });

  it("publishes nothing of a hidden test", () => {
    expect(lab.manifest.tests.at(-1)).toMatchObject({ group: "basics", hidden: true });
    expect(lab.bundle + lab.testSources + JSON.stringify(lab.manifest)).not.toMatch(
      /987654|hidden\.test/,
    );
  });

  it("keeps a hidden test's real title for staff", () => {
    expect(lab.hiddenTitles).toEqual({ [lab.manifest.tests.at(-1)!.id]: "makes 987654" });
  });

  it("fails wrong code in skipped, late and hidden tests", async () => {
    const { tests } = await lab.grade(wrong);
    const late = ["threw", "assertion", "limit", "assertion", "assertion"];
    const codes = [undefined, "assertion", ...late, "hidden"];
    expect(tests.map(({ failure }) => failure?.code)).toEqual(codes);
  });

  it("shows both values, and the test's lines", async () => {
    const { tests } = await lab.run(wrong, { verbose: true });
    const { expected, actual, stack = "" } = tests[1]?.failure ?? {};
    expect([expected, actual].map((text) => text?.replace(/[\s,]/g, ""))).toEqual(["[6]", "[3]"]);
    const sources = JSON.parse(lab.testSources) as TestSources;
    const frames = [...stack.matchAll(/:(\d+):(\d+)/g)].map(
      ([, line, column]) => [Number(line), Number(column)] as const,
    );
    expect(testLines(sources, frames)).toEqual([{ path: "2-basics.test.ts", line: 6 }]);
    expect(declarationOf(sources, "basics.twice-doubles")?.line).toBe(5);
  });
});

it.each([
  ['it.only("a", () => {});', ":2: `it.only` would leave out"],
  ['import { test as t } from "vitest"; t.only.each([1])("a", () => {});', ":2: `test.only.each`"],
  ['it("a", { only: true }, () => {});', ":2: Error: The option `only`"],
  ['it("a", { retry: 2 }, () => {});', ":2: Error: The option `retry`"],
  ['it("a", { repeats: 2 }, () => {});', ":2: Error: The option `repeats`"],
  ['it.todo("a");', ":1: this file has no tests"],
  ['jest.mock("./work");', ":2: `jest.mock` mocks a module"],
  ['import * as work from "./work"; vi.spyOn(work, "twice");', ":2: `vi.spyOn` mocks a module"],
  ['vi.stubEnv("A", "b");', ":2: `vi.stubEnv` is not supported"],
  ["expect(1).toMatchInlineSnapshot();", ":2: `toMatchInlineSnapshot` needs snapshots"],
  ["expect(() => document.body).toThrow();", ":2: `document.body` needs the DOM"],
  ['import fs from "node:fs";', ":2: `node:fs` is part of Node"],
  ['import "lodash";', ":2: `lodash` is not a file of this lab"],
  ['import { it } from "vitest"; it("a", (done) => {});', ":2: `done` is a callback in Jest"],
  ["await 1;", ":2: `await` cannot be outside"],
])("refuses %s", async (line, problem) => {
  await expect(publishFiles({ ...code, "a.test.ts": `\n${line}` })).rejects.toThrow(
    `labs/sample/a.test.ts${problem}`,
  );
});

it.each([
  ["starter/a#b.js", "", ":1: end a student's file"],
  ["a.test.hidden.ts", "", ":1: this file would not run"],
  ["hidden-a.test.ts", 'it("b", () => {});', ":1: students would see this file"],
  ["lab.ts", "export default { tests: { b: {} } };", ': `tests` names "b"'],
])("refuses this %s", async (file, text, problem) => {
  const files = { ...code, "a.test.ts": 'it("a", () => {});', [file]: text };
  await expect(publishFiles(files)).rejects.toThrow(file + problem);
});

it("does not publish a copy of the solution as a helper", async () => {
  const files = {
    ...code,
    "src/work.ts": code["solution/work.ts"],
    "a.test.ts": 'import { twice } from "./src/work"; it("a", () => expect(twice(1)).toBe(2));',
  };
  await expect(publishFiles(files)).rejects.toThrow("a.test.ts:1: `./src/work` could mean");
});

it("refuses a solution that takes too much processor time, and names the test", async () => {
  // Each unit of fuel seems to take a tenth of a second.
  let user = 0;
  const usage = vi.spyOn(process, "cpuUsage");
  usage.mockImplementation(() => ({ user: (user += 100_000), system: 0 }));
  onTestFinished(() => usage.mockRestore());
  const files = { ...code, "a.test.ts": 'it("counts", () => { for (let n = 0; n < 5e6; n++); });' };
  const publishing = publishFiles(files);
  await expect(publishing).rejects.toThrow("It takes too long in a.counts (a.test.ts:1)");
  await expect(publishing).rejects.toBeInstanceOf(TooSlowError);
});

it("reports a spy's calls without color codes, and the same in both engines", async () => {
  const lab = await publishFiles({
    ...code,
    "a.test.ts": `import { twice } from "./work";
      it("a", () => { const spy = vi.fn(); spy(twice(1)); expect(spy).toHaveBeenCalledWith(2); });`,
  });
  const reports = [await lab.run(wrong), await lab.grade(wrong)];
  const [inBrowser, onServer] = reports.map(({ tests }) => JSON.stringify(tests[0]?.failure));
  expect(inBrowser).toContain("Number of calls");
  expect(inBrowser).not.toMatch(/u001b|earlier tests/);
  expect(onServer).toBe(inBrowser);
});

it("gives the reference only to a hidden test that uses both imports", async () => {
  const compares = `import { twice, reference } from "./both";
    it("agrees", () => expect(twice(4)).toBe(reference(4)));`;
  const lab = await publishFiles({
    "starter/work.ts": `${code["starter/work.ts"]} export const four = 4;`,
    "starter/given.ts": "export const two = 2;",
    "solution/work.ts": `import { two } from "./given"; export const four = 4;
      export const twice = (n: number) => (n < 0 ? "only in the solution" : two * n);`,
    "helper.ts": 'export { twice as reference } from "./solution/work";',
    "both.ts":
      'export { twice } from "./work"; export { twice as reference } from "./solution/work";',
    "a.test.ts": 'import { four } from "./work"; it("has four", () => expect(four).toBe(4));',
    "a.hidden.test.ts": compares,
    "b.hidden.test.ts": `import { twice } from "./solution/work"; import { Options } from "./work";
      it("has a type", () => expect(twice(4 as Options)).toBe(8));`,
    "c.hidden.test.ts": `import { reference } from "./helper"; import { four } from "./work";
      it("has a constant", () => expect(reference(four)).toBe(8));`,
    "e.hidden.test.ts": `import { reference } from "./helper"; import { twice } from "./work";
      it("compares with a helper", () => expect(twice(4)).toBe(reference(4)));`,
    "f.hidden.test.ts": `import * as own from "./work"; import * as solved from "./solution/work";
      const { twice } = process.env.SOLVED ? solved : own;
      it("chooses", () => expect(twice(4)).toBe(8));`,
    "d.hidden.test.ts": `import { twice } from "./work"; import * as solved from "./solution/work";
      it("compares", () => expect(twice(4)).toBe(solved.twice(4)));`,
  });
  const { tests } = await lab.grade(lab.manifest.starter);
  expect(tests.map(({ status }) => status)).toEqual(["passed", ...Array(6).fill("failed")]);
  expect(lab.bundle + lab.testSources).not.toContain("only in the solution");
});

it("lets a test replace the exports of a module that it requires", async () => {
  const solution = 'import { read } from "./clock"; export const twice = () => 2 * read();';
  const lab = await publishFiles({
    "starter/clock.ts": "export function read() { return 1; }",
    "starter/work.ts": "export const twice = () => 0;",
    "solution/work.ts": solution,
    "a.test.ts": `const clock = require("./clock"); const { twice } = require("./work");
      it("spies", () => {
        const spy = jest.spyOn(clock, "read").mockReturnValue(2);
        expect(twice()).toBe(4);
        spy.mockRestore();
        expect(twice()).toBe(2);
      });
      it("assigns", () => { (clock as any).read = () => 3; expect(twice()).toBe(6); });
      it("assigns by key", () => { require("./clock")["read"] = () => 4; expect(twice()).toBe(8); });
      it("merges", () => { Object.assign(clock, { read: () => 5 }); expect(twice()).toBe(10); });`,
  });
  expect((await lab.run({ "work.ts": solution })).verdict).toBe("passed");
});

describe("an error that leaves a test's callback", () => {
  const solution = `export const run = async (n) => n;
    export const parse = (text) => { throw new Error(text); };
    export const attempt = (f, x) => { try { return f(x); } catch { return "caught"; } };
    export const emit = (f) => attempt(f, '{"key":"a"}');
    export const transact = (f) => { attempt(f, parse); f(() => 1); };`;
  const onPurpose = `import { attempt, transact } from "./work";
    it("is retried", () => transact((read) => { const n = read(); expect(n).toBe(1); }));
    it("is deliberate", () => expect(attempt((x) => x.name, null)).toBe("caught"));`;
  let lab: PublishedLab;
  beforeAll(async () => {
    lab = await publishFiles({
      "starter/work.ts": "",
      "solution/work.ts": solution,
      "a.test.ts": `import { attempt, emit, parse, run } from "./work";
        import { strictEqual } from "node:assert";
        const check = async (n) => { const result = await run(n); expect(result).toBe(n); };
        it("allSettled", () => Promise.allSettled([1, 2].map(check)));
        it("catch", () => check(1).then(() => check(2)).catch(() => {}));
        it("then", async () => { await check(1); await check(2).then(null, ({ message }) => message); });
        it("parses", () => expect(attempt((text) => parse(text), "{")).toBe("caught"));
        it("listens", () => {
          let calls = 0;
          emit((raw) => { calls++; strictEqual(JSON.parse(raw).key, "a"); });
          expect(calls).toBe(1);
        });`,
      "b.test.ts": onPurpose,
      "b.hidden.test.ts": onPurpose,
    });
  });

  it.each([
    ["the reference has it too", "", "", []],
    ["the test handles it", "async (n) => n", "async (n) => (n > 1 ? parse() : n)", []],
    ["a built-in throws it for student code", "throw new Error(text)", "JSON.parse(text)", []],
    [
      "it is a failed assertion",
      "async (n) => n",
      "async () => 0",
      ["allsettled", "catch", "then"],
    ],
    ["the callback gets no argument", `f, '{"key":"a"}'`, "f", ["listens"]],
  ])("is judged in both engines when %s", async (_, before, after, failing) => {
    const files = { "work.ts": solution.replace(before, after) };
    for (const { tests } of [await lab.grade(files), await lab.run(files)]) {
      const failed = tests.filter(({ status }) => status === "failed");
      expect(failed.map(({ id }) => id)).toEqual(failing.map((name) => `a.${name}`));
      expect(tests.length).toBeGreaterThan(6);
    }
  });
});

it("lets student code catch the errors that a test throws on purpose", async () => {
  const attempt =
    "async (f, ...args) => { try { await f(...args); } catch (error) { return error; } }";
  const callbacks = [
    '(x) => { if (x) throw new TypeError("no"); expect(x).toBe(0); }',
    '(x) => { if (x) throw "no"; expect(x).toBe(0); }',
    'async (x) => { await vi.fn().mockRejectedValue("no")(); expect(x).toBe(0); }',
    "async (x) => { await Promise.reject({ code: 1 }); expect(x).toBe(0); }",
    '(x) => JSON.parse("{" + x)',
    "() => null.key",
    "(x) => fail(x)",
    "(x) => { expect(x).toBe(1); fail(x) }",
    "(x) => { fail(x); expect.unreachable(); }",
  ];
  const tests = callbacks.map(
    (callback) => `it("a", async () => expect(!!(await attempt(${callback}, 1))).toBe(true));`,
  );
  const solution = `export const attempt = ${attempt}; export const fail = (x) => x.a.b;`;
  const lab = await publishFiles({
    "starter/work.ts": "",
    "solution/work.ts": solution,
    "a.test.ts": `import { attempt, fail } from "./work"; ${tests.join("\n")}
      it("expects it", async () => expect(await attempt((x) => x.a.b, 1)).toBeInstanceOf(TypeError));
      it("keeps a function's form", () => {
        const f = ({ a, ...rest },
          [b = 2] = []) => ({ a, b, rest });
        expect([f.name, f.length, f({ a: 1, c: 3 })]).toEqual(["f", 1, { a: 1, b: 2, rest: { c: 3 } }]);
      });`,
  });
  expect((await lab.run({ "work.ts": solution })).verdict).toBe("passed");
});

it("supports what ordinary code does to timers, errors and the clock", async () => {
  const solution = `export function work() {
    clearTimeout(setTimeout(() => { throw 1; }).unref());
    Error.captureStackTrace(new Error(), work);
    return Date.now();
  }`;
  const lab = await publishFiles({
    "starter/work.ts": "export const work = () => setTimeout(() => {}).refresh();",
    "solution/work.ts": solution,
    "a.test.ts": `import { work } from "./work";
      it("a", () => { Date.now = vi.fn(() => 7); expect(work()).toBe(7); });`,
  });
  const { tests } = await lab.grade(lab.manifest.starter);
  expect(tests[0]?.failure?.message?.en).toMatch(/^timer.refresh is not available in a lab/);
});

it.each([
  ["({ skip }) => skip()", "context.skip is not available in a lab"],
  ["() => { globalThis.fetch = vi.fn(); }", "fetch = … is not available in a lab"],
  ["() => new URL('a:b')", "URL is not available in a lab"],
  ["({ task }) => task.suite.name", "The test itself threw an error"],
])("does not blame the solution for %s", async (body, message) => {
  const test = `import { it } from "vitest"; it("a", ${body});`;
  await expect(publishFiles({ ...code, "a.test.ts": test })).rejects.toThrow(message);
});

it.each([
  ["module.exports = {\n  a,\n  b,\n};", "export { a, b, };"],
  ["exports.a = () => 1;", "export const a = …;"],
  ["module.exports = Queue", "export default Queue;"],
  ['const { a } = require("./a");', 'import { a } from "./a";'],
])("shows what to write in place of %s", async (text, change) => {
  const files = { ...code, "a.test.ts": 'it("a", () => {});', "starter/more.js": text };
  await expect(publishFiles(files)).rejects.toThrow(`Replace this statement with \`${change}\``);
});

it("takes JavaScript, and the names and folders that Vitest takes", async () => {
  const main = `import assert from "node:assert"; import { two } from "./parts";
    export function twice(n) {\n  assert(n >= 0);\n  return two * n; }`;
  const beside = `import { twice } from "../数 (new).js"; import { cases } from "./helper";
    it.each(cases)("doubles %i", (n, result) => expect(twice(n)).toBe(result));`;
  const lab = await publishFiles({
    "starter/src/数 (new).js": "export const twice = (n) => n;",
    "starter/src/parts/index.mjs": "export const two = 2;",
    "starter/src/__tests__/index.test.js": "an older copy",
    "starter/jest.config.js": "module.exports = {};",
    "solution/src/数 (new).js": main,
    "solution/src/__tests__/index.test.js": beside,
    "solution/src/__tests__/helper.js": 'export { default as cases } from "../../../cases.json";',
    "cases.json": "[[1, 2]]",
    "test/errors/index.test.mjs": `import { twice } from "../../src/数 (new)";
      import assert from "node:assert/strict";
      it("refuses", () => assert.throws(() => twice(-1), assert.AssertionError));
      it("lists", () => assert.deepEqual([twice(3)], [6]));`,
  });
  expect(lab.manifest.files).toEqual([
    { path: "src/数 (new).js" },
    { path: "src/parts/index.mjs", readonly: true },
  ]);
  expect(Object.keys(lab.manifest.stages)).toEqual(["index", "errors-index"]);
  expect(lab.testSources).toContain("doubles %i");
  expect(lab.bundle + lab.testSources).not.toContain("two * n");
  const files = { "src/数 (new).js": main.replace("n >= 0", "n < 0") };
  for (const { tests } of [await lab.grade(files), await lab.run(files)]) {
    expect(tests[0]?.failure).toMatchObject({
      thrown: expect.stringContaining("AssertionError"),
      at: { file: "src/数 (new).js", line: 3 },
    });
  }
  const { tests } = await lab.grade(lab.manifest.starter);
  expect(tests.slice(1).map(({ failure }) => failure)).toMatchObject([
    { message: { en: expect.stringContaining("Missing expected exception") } },
    { expected: expect.stringContaining("6"), actual: expect.stringContaining("3") },
  ]);
});

it.each(["翻倍.test.ts", "测试/100% sure.test.ts", "a%41.test.ts"])(
  "shows the source of %s under that name",
  async (name) => {
    const text =
      'import { twice } from "./work";\nit("doubles", () => expect(twice(1)).toBe(2));\n';
    const lab = await publishFiles({ ...code, [name]: text });
    const { files, declarations = {} } = JSON.parse(lab.testSources) as TestSources;
    expect(files).toMatchObject([{ path: name, text }]);
    expect(Object.values(declarations)).toEqual([{ path: name, line: 2 }]);
  },
);

it("says when a spy has calls from an earlier test", async () => {
  const test = `const spy = vi.fn();
    it("a", () => { spy(); expect(spy).toHaveBeenCalledOnce(); });
    it("b", () => { spy(); expect(spy).toHaveBeenCalledOnce(); });`;
  await expect(publishFiles({ ...code, "a.test.ts": test })).rejects.toThrow(
    /fails a\.b[^]*A lab keeps those calls.*clearAllMocks/,
  );
});

it("prints a row's values so that the ids of tests never change", async () => {
  const tests = `import { twice } from "./work";
    const rows = [{ name: "it's", zero: 0, map: new Map([[1, 2]]) }];
    it.each(rows)("$name $zero $map", () => expect(twice(1)).toBe(2));
    it.each([[new Set(["a"]), { text: "long ".repeat(9) }]])("%o %O", () => expect(twice(2)).toBe(4));`;
  const lab = await publishFiles({ ...code, "a.test.ts": tests, "a.hidden.test.ts": tests });
  const titles = ["'it\\'s' +0 Map{ 1 => 2 }", `Set{ 'a' } { text: '${"long ".repeat(9)}' }`];
  expect(Object.values(lab.hiddenTitles)).toEqual(titles);
  expect(lab.manifest.tests[0]?.id).toBe("a.it-s-0-map-1-2");
});

it("shows a test's own message in the student's language", async () => {
  const lab = await publishFiles({
    ...code,
    "work.test.ts": `import { twice } from "./work";
      it("plain", () => expect(twice(1) === 2, "1 is doubled").toBe(true));
      it("translated", () => expect(twice(1), { en: "Not doubled", zh: "没有翻倍" }).toBe(2));
      it("other matcher", () => expect(twice(1), { zh: "太小" }).toBeGreaterThan(1));`,
  });
  const { tests } = await lab.grade(wrong);

  expect(tests.map(({ failure }) => failure?.message)).toEqual([
    {
      en: "1 is doubled: expected false to be true // Object.is equality",
      zh: "toBe 断言未通过：1 is doubled",
    },
    {
      en: "Not doubled: expected 1 to be 2 // Object.is equality",
      zh: "toBe 断言未通过：没有翻倍",
    },
    {
      en: "太小: expected 1 to be greater than 1",
      zh: "toBeGreaterThan 断言未通过：太小：expected 1 to be greater than 1",
    },
  ]);
});
