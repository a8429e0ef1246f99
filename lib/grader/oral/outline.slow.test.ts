// @isolated: `pumpTests` keeps listening for unhandled rejections, which hides them from Vitest.
import { describe, expect, it } from "vitest";
import { applyEdits } from "../compile/edits";
import { inspectScript } from "../probes/testing/script";
import { listCalls } from "./call-records";
import { outlineOf } from "./outline";

const outline = (text: string, ...starters: string[]) =>
  outlineOf({
    files: { "a.ts": text },
    starters: ["", ...starters].map((starter) => ({ "a.ts": starter })),
  });

describe("the changes to ask about", () => {
  const changed = (text: string, ...starters: string[]) =>
    outline(text, ...starters).slips.map(({ edit }) => applyEdits(text, [edit]).text);

  it("are plausible mistakes, and no other constants or inverted tests", () => {
    expect(changed('const f = (a) => a.n < 3 && a.phase === "Running";')).toEqual([
      'const f = (a) => a.phase === "Running";',
      "const f = (a) => a.n < 3;",
      'const f = (a) => a.n <= 3 && a.phase === "Running";',
    ]);
  });

  it("make an optional field unconditional, but do not spread its condition", () => {
    expect(changed("const f = (a) => ({ ...(a && { a }) });")).toEqual([
      "const f = (a) => ({ ...({ a }) });",
    ]);
  });

  it("are on no line of the starter, in either language", () => {
    const text = "function f() {\n  given(); // 已给出\n  also();\n  own();\n}";
    const starters = ["given(); // Given.\nalso();", "given(); // 已给出"];
    expect(changed(text, ...starters)).toEqual([text.replace("own();", ";")]);
  });
});

describe("a probe", () => {
  /** Runs the text with a probe in its first function, and then the calls. */
  async function watch(text: string, calls: string) {
    const probe = outline(text).probes[0]!;
    const script = `${text}\nexport const main = () => ${calls}`;
    const { observations, report } = await inspectScript(script, probe);
    const result = report.tests[0]?.result;
    const records = listCalls(observations).map(({ before, steps, after }) => ({
      before,
      steps: steps.map(({ line, kind, value }) => `${line} ${kind} ${value}`),
      after,
    }));
    return { probe, result, records };
  }

  it("records one call for each path, and leaves the results alone", async () => {
    const { probe, result, records } = await watch(
      `function limit(pod: Pod, { max }: Options) {
        if (!pod.spec?.replicas) return
        return(pod.spec.replicas > max ? max : pod.spec.replicas as number)}`,
      "[0, 9, 8, 2].map((replicas) => limit({ spec: { replicas } }, { max: 5 })).join()",
    );
    expect(result).toBe(",5,5,2");
    expect(probe.inputs).toEqual(["pod.spec.replicas", "max"]);
    expect(records.map(({ before, steps }) => [...before, ...steps])).toEqual([
      ["0", "5", "2 decides true", "2 returns undefined"],
      ["9", "5", "2 decides false", "3 decides true", "3 returns 5"],
      ["2", "5", "2 decides false", "3 decides false", "3 returns 2"],
    ]);
  });

  it("shows private fields before and after a call, and no value that is not data", async () => {
    const { probe, records } = await watch(
      `class Queue {
        #items = new Set(["a"]);
        #wake = () => {};
        add(item: string, done: () => void) { this.#items.add(item); this.#wake(); done(); }
      }`,
      'new Queue().add("b", () => {})',
    );
    expect(probe).toMatchObject({ inputs: ["this.#items", "item", "done"], dependsOnMore: true });
    expect(records).toEqual([
      { before: ['Set { "a" }', '"b"', null], steps: [], after: ['Set { "a", "b" }', '"b"', null] },
    ]);
  });

  it("records what a call awaits and throws, but no call that fails elsewhere", async () => {
    const { records } = await watch(
      `async function need(get: Get) {
        const pod = await get();
        throw new Error(pod.name);
      }`,
      'Promise.allSettled([need(() => Promise.reject(1)), need(async () => ({ name: "web" }))])',
    );
    expect(records.map(({ steps }) => steps)).toEqual([
      ['2 receives { name: "web" }', "3 throws Error: web"],
    ]);
  });

  it("is not made for a function that the starter has", () => {
    const given = "function given(a) {\n  return a;\n}";
    const { probes } = outline(`${given}\nconst own = (b) => {\n  return b;\n};`, given);
    expect(probes.map(({ name }) => name)).toEqual(["own"]);
  });

  it("ignores a call with steps that the code has made up", async () => {
    const { records } = await watch('function f(a) { __visit.step("returns", {}, a); }', "f(1)");
    expect(records).toEqual([]);
  });
});
