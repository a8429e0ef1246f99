import { describe, expect, test } from "vitest";
import { effort } from "@/tests/helpers/effort";
import { compile } from ".";
import { compiled, lab, outcome, run } from "./testing/compiled";

describe("what compiles", () => {
  test("types are erased and modules see each other, also in a circle", () => {
    const queue = `import { Heap, type Less } from "./heap";\nimport type { Item } from "./types";\nexport const less: Less = (a, b) => a < b;\nexport class Queue<T extends Item> { heap = new Heap(); peek(): T | undefined { return this.heap.peek() as T; } }`;
    const heap = `import { less } from "./queue";\nexport type Less = (a: number, b: number) => boolean;\nexport class Heap { peek() { return less(1, 2); } }`;
    const { Queue } = run(queue, heap) as { Queue: new () => { peek(): unknown } };
    expect(new Queue().peek()).toBe(true);
  });
  test("a thrown error names the line of the source", () => {
    const { fail } = run(
      `import {\n  one,\n} from "./types";\ninterface Gone {\n  a: 1;\n}\nexport function fail() {\n  throw new Error(String(one));\n}`,
    ) as { fail(): void };
    expect(() => fail()).toThrow("1");
    try {
      fail();
    } catch (error) {
      expect((error as Error).stack).toMatch(/student\/queue\.ts:8:/);
    }
  });
  test("powers go through the harness, with the precedence of the operator", () => {
    expect(
      run(
        "let x = 3; x **= 2; export const all = [x, 2 ** 3 ** 2, (-2) ** 2 * 3, 2 ** -1, [1, 2 ** 2].map((n) => n ** 2)];",
      ).all,
    ).toEqual([9, 512, 12, 0.5, [1, 16]]);
  });
  test("what a call returns is returned, however it is written", () => {
    const written = `const id = <T>(x: T): T => x;
      const tag = (parts: TemplateStringsArray) => parts[0];
      const a = (x: number) => id(x) as number
      const b = (x: number) => { return x ? id(x) as unknown as number : id(9) as number
      }
      const c = (x: number) => (id(x), id(x + 1)!);
      const d = (x: number | null) => x ?? id(7) ** 2;
      const e = () => () => id(5);
      const f = () => { return tag\`six\` /* why */; };
      class K { static g = (x: number) => id(x); h() { return K.g(8); } }
      export const all = [a(1), b(2), b(0), c(3), d(null), e()(), f(), new K().h()];`;
    expect(run(written).all).toEqual([1, 2, 9, 4, 49, 5, "six", 8]);
  });
  test("a type-only import of the API costs nothing", () => {
    expect(
      outcome(
        `import type { Object } from "@reconcile/api";\nimport { type Node } from "@reconcile/api";\nexport const x = 1;`,
      ),
    ).toBe("ok");
  });
  test("names that the wrapper uses may be declared inside functions", () => {
    expect(
      run(
        "export function f(module: number) { const exports = module; return exports; }\nexport const y = f(1);",
      ).y,
    ).toBe(1);
  });
});

describe("what does not compile says what and where", () => {
  test.each([
    ["const x = ;", "queue.ts:1:11 Expression expected."],
    ["let a = 1;\nlet a = 2;", "queue.ts:2:5 Identifier 'a' has already been declared"],
    [
      "export const x = 1;\nnamespace A.B { export const a = 1 }",
      "queue.ts:2:1 `namespace A.B` is not",
    ],
    [
      "export const x = 1;\nclass A { constructor(private [a]: number[]) {} }",
      "queue.ts:2:31 A parameter property needs a plain name",
    ],
    ["@sealed class A {}", "queue.ts:1:1 Decorators"],
    ["export const x = 1 + 1 as number / 2;", "queue.ts:1:18 Put parentheses around"],
    ["enum A { B }\nconst A = 1;", "queue.ts:2:7 Identifier 'A' has already been declared"],
    ["export const x = 1;\nmodule.exports = { x };", "queue.ts:2:1 `module.exports` is not"],
    ["export const x = await 1;", "queue.ts:1:18 "],
    ['const m = import("./heap");', "queue.ts:1:11 import() is not available"],
    ["console.log(import.meta)", "queue.ts:1:13 import.meta is not"],
    ['import fs from "node:fs";', 'queue.ts:1:16 "node:fs" cannot be imported'],
    ['import "./nothing";', `queue.ts:1:8 "./nothing" is not one of this lab's files`],
    ['import "../../../etc/passwd";', 'queue.ts:1:8 "../../../etc/passwd" cannot'],
    ['import { nope } from "./heap";', 'queue.ts:1:10 heap.ts does not export "nope"'],
    ['import { Item } from "./types";\nnew Item();', 'queue.ts:1:10 "Item" in types.ts is a type'],
    [
      'import { Clock } from "@reconcile/api";\nnew Clock();',
      'queue.ts:1:10 "@reconcile/api" has no value "Clock"',
    ],
    [
      'import one from "./types";\none;',
      "queue.ts:1:8 types.ts has no default export. Put the name into braces: `import { one }",
    ],
    ["const o = { x: 2 };\no.x **= 2;", "queue.ts:2:1 `**=` works on a plain variable"],
  ])("%s", (source, expected) => {
    expect(outcome(source)).toContain(expected);
  });
});

test("a lost export is reported where the name is declared, and a misnamed one by its name", () => {
  const queue = 'import { Heap } from "./heap";\nnew Heap();';
  expect(outcome(queue, "\nclass Heap {}")).toMatch(/^heap.ts:2:1 .* Write `export`/);
  expect(outcome(queue, "export class Haep {}")).toMatch(/^queue.ts:1:10 .* it exports "Haep"/);
});

describe("a lab whose API has values", () => {
  const withApi = { ...lab, api: ["add", "Total"] };
  const said = (queue: string, heap = "export {}") => {
    const result = compile({ "queue.ts": queue, "heap.ts": heap }, withApi);
    return result.ok
      ? "ok"
      : `${result.stop.at?.file}:${result.stop.at?.line}:${result.stop.at?.column} ${result.stop.message}`;
  };
  test.each([
    'import { add, type Clock } from "@reconcile/api"; export const x = add;',
    'import * as api from "@reconcile/api"; export const x = api.add;',
    'import "@reconcile/api";',
    'export { add as plus } from "@reconcile/api";',
    'export * from "@reconcile/api"; export * as api from "@reconcile/api";',
  ])("compiles %s", (source) => {
    expect(said(source)).toBe("ok");
  });
  test("its values can be passed on", () => {
    expect(said('import { add } from "./heap"; add;', 'export * from "@reconcile/api";')).toBe(
      "ok",
    );
    expect(said('import { sub } from "./heap"; sub;', 'export * from "@reconcile/api";')).toContain(
      'queue.ts:1:10 heap.ts does not export "sub"',
    );
  });
  test.each([
    [
      'import { Clock } from "@reconcile/api"; new Clock();',
      'queue.ts:1:10 "@reconcile/api" has no value "Clock"',
    ],
    [
      'import {\n  add,\n  sub,\n} from "@reconcile/api"; sub();',
      'queue.ts:3:3 "@reconcile/api" has no value "sub"',
    ],
    [
      'export { toString } from "@reconcile/api";',
      'queue.ts:1:10 "@reconcile/api" has no value "toString"',
    ],
    [
      'import api from "@reconcile/api"; api();',
      'queue.ts:1:8 "@reconcile/api" has no value "default"',
    ],
    [
      'import { add } from "@reconcile/api/keys";',
      'queue.ts:1:21 "@reconcile/api/keys" cannot be imported',
    ],
  ])("refuses %s", (source, expected) => {
    expect(said(source)).toContain(expected);
  });
});

describe("what is hostile is refused", () => {
  test.each([
    ["closes the wrapper", "}); globalThis.escaped = 1; (function() {"],
    ["closes both functions", "}).call()}); globalThis.escaped = 1; ((function(){(function(){"],
    [
      "hides a brace from the engine in an HTML comment",
      "const a = 1, b = 1, x = a <!--b + {\n}\n}).call(0)}); globalThis.escaped = 1; (function() {",
    ],
    ["declares what the wrapper needs", "const a = 1; export { a };\nlet b = a\n--> b;\n}"],
    ["with a with", "with (globalThis) {}"],
  ])("%s", (_, source) => {
    expect(compiled(source)).toMatchObject({ ok: false, stop: { code: "compile-error" } });
  });

  test.each([
    ["conditional arrows", `const c = 1, d = 1; export const x = ${"a?(b):c=>".repeat(24)}d`],
    ["arrows in defaults", `export const x = ${"(a=".repeat(40)}1${")=>0".repeat(40)}`],
    ["async arrows in defaults", `export const x = ${"async(a=".repeat(40)}1${")=>0".repeat(40)}`],
    ["generics or comparisons", `export const x = ${"f<T>(".repeat(40)}1${")".repeat(40)}`],
    ["less-than chains", `export const x = ${"a<b<".repeat(200)}1`],
    ["parentheses", "(".repeat(60_000)],
    ["arrays", "[".repeat(30_000) + "]".repeat(30_000)],
    ["blocks", "{".repeat(30_000) + "}".repeat(30_000)],
    ["templates", "`${".repeat(15_000)],
    ["a sum", `export const x = 1${"+1".repeat(30_000)}`],
    ["types", `type T = ${"Array<".repeat(9_000)}1${">".repeat(9_000)}`],
    ["functions in defaults", `export const x = ${"function(a=".repeat(40)}1${"){}".repeat(40)}`],
    ["methods in defaults", `export const x = ${"{m(a=".repeat(40)}1${"){}}".repeat(40)}`],
    ["arrow chains", `export const x = ${"(a)=>".repeat(500)}1`],
    ["calls of arrows", `export const x = ${"f((a)=>".repeat(100)}1${")".repeat(100)}`],
  ])("%s take no time", (_, source) => {
    expect(
      effort(() => {
        compiled(source);
      }),
    ).toBeLessThan(250);
  });

  test("too large a file is named with its size", () => {
    expect(outcome(`// ${"x".repeat(70_000)}`)).toContain(
      "queue.ts is too large: 69 kB; at most 64 kB.",
    );
  });
  test("too much in all", () => {
    const many = {
      files: ["a", "b", "c", "d"].map((name) => ({ path: `${name}.ts` })),
      starter: {},
      api: [],
    };
    const text = `// ${"x".repeat(60_000)}`;
    expect(compile({ "a.ts": text, "b.ts": text, "c.ts": text, "d.ts": text }, many)).toMatchObject(
      { ok: false, stop: { message: expect.stringContaining("together") } },
    );
  });
  test("foreign, missing and inherited names are no files", () => {
    expect(compile({ "queue.ts": "", "heap.ts": "", "../x.ts": "" }, lab)).toMatchObject({
      ok: false,
      stop: { message: expect.stringContaining("not a file of this lab") },
    });
    expect(compile({ "queue.ts": "" }, lab)).toMatchObject({
      ok: false,
      stop: { message: "heap.ts is missing." },
    });
    expect(
      compile(
        { "queue.ts": "" },
        { files: [{ path: "toString" }, { path: "queue.ts" }], starter: {}, api: [] },
      ),
    ).toMatchObject({ ok: false, stop: { message: "toString is missing." } });
  });
  test("what was compiled before changes nothing", () => {
    const files = {
      "queue.ts": "export const a: number = 1;",
      "heap.ts": "import { a } from './queue'; export const b = a;",
    };
    const first = compile(files, lab);
    expect(compile({ ...files, "queue.ts": "export const c = 1;" }, lab)).toMatchObject({
      ok: false,
      stop: { at: { file: "heap.ts", line: 1 } },
    });
    expect(compile(files, lab)).toEqual(first);
    expect(first.ok).toBe(true);
  });
  test("a read-only file is the lab's, whatever was sent", () => {
    const result = compile(
      { "queue.ts": "", "heap.ts": "", "types.ts": "export const one = 2;" },
      lab,
    );
    expect(result.ok && result.modules[2]?.code).toContain("one = 1");
  });
});
