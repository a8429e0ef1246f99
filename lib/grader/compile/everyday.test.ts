import ts from "typescript";
import { describe, expect, test } from "vitest";
import { compile } from ".";
import { compiled, lab, outcome, run } from "./testing/compiled";

/** Compiles a file with TypeScript itself, and evaluates it. */
function asTypeScript(source: string): Record<string, unknown> {
  const { outputText } = ts.transpileModule(source, {
    compilerOptions: { target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.CommonJS },
  });
  const exports = {};
  (0, eval)(`(function(exports){${outputText}\n})`)(exports);
  return exports;
}

describe("everyday TypeScript does what TypeScript makes of it", () => {
  test.each([
    [
      "a returned call without a space after return",
      "function f() { return[2, 1].sort(); }\nexport const a = f();",
    ],
    [
      "parameter properties",
      "export class A { y = 1; constructor(private x: number, public readonly z = x * 2, w?: string) { this.y += this.x; } }\nexport const a = new A(3);",
    ],
    [
      "parameter properties of a subclass",
      "class Base { constructor(readonly id: string) {} }\nexport class A extends Base {\n  own = 'own';\n  constructor(protected x: number) {\n    super('i')\n    this.x++\n  }\n}\nexport const a = new A(2);",
    ],
    [
      "enums",
      "export enum State { A, B = 5, C, D = B << 1, E = \"x\", 'f-g' = 7, }\nexport const s = [State.C, State[6], State.E];",
    ],
    [
      "a const enum, and one in a function",
      "const enum K { A = 1, B }\nexport function f() { enum L { X = K.B } return L[2] }\nexport const x = f();",
    ],
    [
      "an exported pattern after a line without a semicolon",
      "export let x = 0\nexport const { a } = { a: 1 }\nconst y = [2]\nexport const [b] = y",
    ],
    [
      "calls of an export that has its own `call`, in lines without semicolons",
      "export const seen: unknown[] = []\nexport const f = Object.assign(() => { seen.push(1) }, { call() {} })\nconst g = f\nf()\nif (!g) f()\nelse f!()\nswitch (1) { case 1: seen\nf() }",
    ],
    [
      "several variables in one export",
      "const f = (n: number) => n\nexport const a = f, b = f, c = 2 ** 2, { d } = { d: b(c) }\nexport let e: number, g = a(1) as number /* , */,\n  h = () => ++g\nh()",
    ],
    ["an enum in two parts", "enum A { X }\nenum A { Y = 3 }\nexport const a = A;"],
    [
      "an enum with functions",
      "export enum Level { Low, High }\nexport namespace Level { export function next(level: Level): Level { return level + 1; } }\nexport const next = Level.next(0);",
    ],
    [
      "namespaces",
      "namespace N { export const a: number = 1; const own = 2; export let n = 0; export function up() { n += a + own; } export namespace M { export enum E { Z } } }\nN.up(); N.up();\nexport const r = [N.n, N.M.E.Z, 'own' in N];",
    ],
    [
      "a namespace of types",
      "namespace T { export interface X { a: 1 } }\nexport const a: T.X = { a: 1 };",
    ],
    [
      "types in front of values",
      "const v: unknown = { a: 2 };\nfunction f() { return <number>\n  (<any>v).a; }\nexport const a = f() ** 2;",
    ],
    ["exported types among values", "interface L { a: 1 }\nconst b = 1;\nexport { L, b };"],
  ])("%s", (_, source) => {
    expect(JSON.stringify(run(source))).toBe(JSON.stringify(asTypeScript(source)));
  });

  test("and every line keeps its number", () => {
    const source = [
      "enum State {",
      "  Idle,",
      "  Busy = 4,",
      "}",
      "namespace N {",
      "  export const a = 1;",
      "}",
      "class Queue {",
      "  constructor(",
      "    private readonly size: number,",
      "    public name = 'q',",
      "  ) {",
      "    if (size > State.Busy) throw new Error(name + N.a);",
      "  }",
      "}",
      "export const make = () => new Queue(9);",
    ].join("\n");
    const { make } = run(source) as { make(): void };
    const stack = (): string => {
      try {
        make();
        return "";
      } catch (error) {
        return (error as Error).stack ?? "";
      }
    };
    expect(stack()).toMatch(/q1[^]*student\/queue\.ts:13:[^]*student\/queue\.ts:16:/);
  });
});

describe("imports as people write them", () => {
  test.each([
    [
      "a type without `type`",
      "import { Item, one } from './types';\nexport const x: Item = { id: `${one}` };",
    ],
    [
      "an API's type without `type`",
      "import { Clock } from '@reconcile/api';\nexport const x = (clock: Clock) => clock;",
    ],
    [
      "with the file's ending",
      "import { one } from './types.ts';\nimport { one as again } from './types.js';\nexport const x = one + again;",
    ],
    ["require", "const { one } = require('./types');\nexport const x = one;"],
    ["a default", "import heap from './heap';\nexport const x = heap();"],
  ])("%s", (_, source) => {
    expect(run(source, "export default function heap() { return 1; }")).toHaveProperty("x");
  });

  test("a file is not loaded for its types: two may need each other's", () => {
    const queue =
      "import { Less } from './heap';\nexport class Base { less?: Less }\nexport { Heap } from './heap';";
    const heap =
      "import { Base } from './queue';\nexport type Less = () => boolean;\nexport class Heap extends Base {}";
    expect(outcome(queue, heap)).toBe("ok");
    const result = compiled(
      "import { Less } from './heap';\nexport class Base { less?: Less }",
      heap,
    );
    expect(result.ok && result.modules[0]?.imports).toEqual({ "./heap": "" });
  });
});

describe("text as it is pasted", () => {
  test.each([
    ["a byte order mark", "\ufeffexport const a = 1;"],
    ["spaces of a web page", "export\u00a0const\u3000a\u200b = '\u200b'.length;\u0085\u2003"],
    ["Windows' line ends", "// a\r\nexport const a =\r\n\t1;\r\n"],
    [
      "a fence in a comment or a text",
      "/*\n```ts\n```\n*/\nexport const text = `\n~~~\n`;\nexport const a = 1;",
    ],
  ])("%s does no harm", (_, source) => {
    expect(run(source).a).toBe(1);
  });

  test.each([
    [
      "const a = 1;\nconst b = “x”;",
      'queue.ts:2:11 This is a typographic quotation mark (“). Code needs a straight one (") here. There is 1 more',
    ],
    [
      "const a = 'it’;\nconst b = 1;",
      "queue.ts:1:14 This is a typographic quotation mark (’). Code needs a straight one (') here.",
    ],
    [
      "const a = 1；",
      "queue.ts:1:12 “；” is a full-width semicolon. Code needs the plain semicolon “;” here.",
    ],
    [
      "const a = f（1，2）；",
      "queue.ts:1:12 “（” is a full-width parenthesis. Code needs the plain parenthesis “(” here. There are 3 more",
    ],
    [
      "const a = b ？ 1 ： 2",
      "queue.ts:1:13 “？” is a full-width question mark. Code needs the plain question mark “?” here.",
    ],
    [
      "const a = 【1】",
      "queue.ts:1:11 “【” is a full-width bracket. Code needs the plain bracket “[” here.",
    ],
    [
      "const a = 2 – 1;",
      "queue.ts:1:13 “–” is a typographic character. Code needs the plain minus sign “-” here.",
    ],
    [
      "const a = b。c;",
      "queue.ts:1:12 “。” is a full-width period. Code needs the plain period “.” here.",
    ],
    ["const a\u2060 = 1;", "queue.ts:1:8 There is an invisible character here (U+2060)"],
    ["```ts\nexport const a = 1;\n```\n", "queue.ts:1:1 This line (```) is Markdown"],
    [
      "const b = 1\n```\nexport const a = `${b}`;\n```\n",
      "queue.ts:2:1 This line (```) is Markdown",
    ],
    [
      "Here is the code:\n\n```ts\nexport const a = 1;\n```\nIt works.",
      "queue.ts:3:1 This line (```) is Markdown",
    ],
    [
      "1  export const a = 1;\n2  export const b = 2;",
      "queue.ts:1:1 This line begins with its number",
    ],
    [
      "export const c = 1;\n 11 | class A {\n 12 | }",
      "queue.ts:2:1 This line begins with its number",
    ],
    ["+ const a = 1;", "queue.ts:1:1 This line begins with a mark of a quotation or a diff"],
    [
      "<<<<<<< HEAD\nconst a = 1;\n=======\nconst a = 2;\n>>>>>>> x",
      "queue.ts:1:1 This is the mark of a merge conflict",
    ],
    ['const a = () => <div className="x">hello</div>;', "This is JSX"],
  ])("%j is named", (source, expected) => {
    expect(outcome(source)).toContain(expected);
    const result = compiled(source);
    expect(result.ok || result.stop.explanation?.zh).toMatch(/[\u4e00-\u9fff]/);
  });

  test("what the parser says best stays as it is", () => {
    expect(outcome("const text = '“';\nconst a = 1 +;")).toBe("queue.ts:2:14 Expression expected.");
  });
});

describe("a file that does not compile", () => {
  test("leaves the others to be run, and each problem is named once", () => {
    const result = compile(
      {
        "queue.ts": "import { Heap } from './heap';\nexport const a = Heap;",
        "heap.ts": "export class Heap {",
      },
      lab,
    );
    expect(result).toMatchObject({
      ok: false,
      problems: [{ at: { file: "heap.ts", line: 1 } }],
      modules: [
        { id: "queue", imports: { "./heap": "heap" } },
        { id: "heap", code: "null" },
        { id: "types" },
      ],
    });
  });

  test("is all there is: nothing can be run", () => {
    expect(compiled("const a = ;", "const a = ;")).toMatchObject({
      ok: false,
      problems: [{}, {}],
      modules: [],
    });
  });
});

describe("rounds of loops, counted for an engine that cannot", () => {
  const rounds = (source: string, most: number): string => {
    const result = compile({ "queue.ts": source, "heap.ts": "" }, { ...lab, rounds: most });
    if (!result.ok) throw new Error(result.stop.message);
    try {
      (0, eval)(result.modules[0]?.code ?? "")((line: number) => {
        throw new Error(`line ${line}`);
      })({}, () => ({}), Math.pow);
      return "ended";
    } catch (error) {
      return String(error);
    }
  };
  test.each([
    ["while (true) {}", "Error: line 1"],
    ["let i = 0;\nfor (;;)\n  i++;", "Error: line 2"],
    ["let i = 0;\ndo i += 2 ** 1\nwhile (i)", "Error: line 2"],
    ["const all = [1];\nfor (const one of all) all.push(one);", "Error: line 2"],
    [
      "for (const a in { b: 1 }) if (a) a; else a;\nouter: for (let i = 0; i < 9; i++) for (;;) continue outer;",
      "ended",
    ],
  ])("%j", (source, expected) => {
    expect(rounds(source, 100)).toBe(expected);
  });
});
