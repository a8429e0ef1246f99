import { describe, expect, it } from "vitest";
import type { Failure, Stop, TestReport } from "../../contract/report";
import { compiled } from "../compile/testing/compiled";
import { explainStop, explainTest } from "./explain";

const title = { en: "", zh: "" };
const lab = {
  files: [
    { path: "queue.ts", stage: "first" },
    { path: "heap.ts", stage: "second" },
  ],
  tests: ["first", "second"].map((group) => ({ id: group, group, title, hidden: false })),
};
const general = { en: "Is it misspelled?", zh: "拼错了吗？" };
const at = (line: number) => ({ file: "queue.ts", line, column: 1 });
const getLanguageHints = (queue: string, heap?: string) =>
  compiled(queue, heap).habits.map(({ habit }) => habit);
const written = ({ habits }: Failure | Stop) =>
  habits?.map(({ write, isCause }) => (isCause ? `cause: ${write}` : write));

function explained(
  failure: Failure,
  queue: string,
  more: Partial<TestReport> = {},
  heap?: string,
): Failure {
  const test: TestReport = {
    id: "first",
    group: "first",
    status: "failed",
    hidden: false,
    virtualMs: 0,
    realMs: 0,
    logs: [],
    failure,
    ...more,
  };
  return explainTest(test, getLanguageHints(queue, heap), lab).failure!;
}

describe("a failure", () => {
  const code = "const a = [1];\na[-1];\nlen(a);";
  const threw = (thrown: string, line: number): Failure => ({
    code: "threw",
    message: general,
    thrown,
    at: at(line),
  });

  it.each([
    ["import type { Heap, push }", "import"],
    ["import { type Heap, type push }", "push"],
  ])("is explained by %s, at any use of the function", (clause, write) => {
    const queue = `${clause} from "./heap";\nexport const a = (heap: Heap) => push(heap);\npush();`;
    const heap = "export type Heap = []; export function push() {}";
    const explain = (thrown: string) => written(explained(threw(thrown, 3), queue, {}, heap));
    expect(explain("ReferenceError: push is not defined")).toEqual([`cause: ${write}`]);
    expect(explain("ReferenceError: pop is not defined")).toEqual([write]);
  });

  it("is not blamed on an import type whose names are used only as types", () => {
    const queue = `import type { Heap } from "./heap";
      interface Big extends Heap {}
      export class A implements Heap { b: typeof Heap = { Heap: 1 } as Heap; }
      export const c = (Heap: () => void) => Heap();`;
    expect(getLanguageHints(queue, "export class Heap {}")).toEqual([]);
  });

  it("is explained by the habit that threw, and lists the others after it", () => {
    const failure = explained(threw("ReferenceError: len is not defined", 3), code);
    expect(written(failure)).toEqual(["cause: a.length", "a.at(-1)"]);
    expect(failure.message?.en).toMatch(/^Write “a.length” instead of “len\(a\)”/);
  });

  it("keeps its own message if no habit threw", () => {
    const failure = explained(threw("Error: mine", 3), code);
    expect([failure.message, written(failure)]).toEqual([general, ["a.length", "a.at(-1)"]]);
  });

  it("keeps the test's own message if the test caught the exception", () => {
    const caught = threw("ReferenceError: len is not defined", 3);
    const failure = explained({ ...caught, code: "assertion" }, code);
    expect([failure.message, written(failure)]).toEqual([general, ["a.length", "a.at(-1)"]]);
  });

  it("blames a `const` for an assignment on another line", () => {
    const failure = explained(threw("TypeError: 'a' is read-only", 2), "const a = 0;\na = 1;");
    expect(written(failure)).toEqual(["cause: let a"]);
  });

  it("has a suspected hint only if that line called something that is no function", () => {
    const append = "export const f = (a) =>\n  a.append(1);";
    expect(written(explained(threw("TypeError: not a function", 2), append))).toEqual([
      "cause: a.push(1)",
    ]);
    for (const other of [
      threw("TypeError: not a function", 1),
      threw("TypeError: a is undefined", 2),
    ])
      expect(explained(other, append)).toEqual(other);
  });

  it("has no language hints of a later stage's file", () => {
    const inHeap = (group: string) =>
      written(explained({ code: "assertion" }, "", { group }, code));
    expect([inHeap("first"), inHeap("second")]).toEqual([undefined, ["a.at(-1)", "a.length"]]);
  });

  it("has none in a hidden test, or for a function that is not written yet", () => {
    expect(explained({ code: "hidden" }, code, { hidden: true })).toEqual({ code: "hidden" });
    expect(written(explained(threw("Error: not written yet: add", 1), code))).toBeUndefined();
  });
});

describe("a stop", () => {
  const stopOf = (text: string): Stop => {
    const result = compiled(text);
    if (result.ok) throw new Error("The text compiles.");
    return result.stop;
  };

  it("gives the advice in place of the parser's message", () => {
    const stop = stopOf("const a = [1];\nconst b = a[1:];\nlen(b);");
    expect(written(stop)).toEqual(["cause: a.slice(1)", "b.length"]);
    expect(stop).toMatchObject({ at: { line: 2, column: 11 }, message: stop.explanation?.en });
    expect(stop.explanation?.zh).toMatch(/^请把“a\[1:\]”改成“a.slice\(1\)”。/);
  });

  it("keeps the parser's message for an earlier error", () => {
    const stop = stopOf("const a = ;\nb := 1");
    expect([stop.message, written(stop)]).toEqual(["Expression expected.", ["const b ="]]);
  });

  it("calls `#` a comment, and finds no habits in pasted prose", () => {
    expect(written(stopOf("const a = 1 # 注释，一"))).toEqual(["cause: //"]);
    expect(compiled("Here is the code:\n```ts\nconst a = 1;\n```").habits).toEqual([]);
  });

  it("has the habit that may keep a loop running, but none for the site's own faults", () => {
    const hints = getLanguageHints("const a = [1];\nwhile (a) a.pop();");
    expect(written(explainStop({ code: "too-slow" }, hints))).toEqual(["a.length > 0"]);
    expect(explainStop({ code: "infrastructure" }, hints)).toEqual({ code: "infrastructure" });
  });
});
