import { beforeAll, describe, expect, it } from "vitest";
import { publishFiles, type PublishedLab } from "@/lib/grader/__fixtures__/vitest-lab";

const code = {
  // The given file imports the student's, so the two can form a cycle.
  "starter/checks.ts": `export { work } from "./work";
    import { equals } from "./numbers";
    export const isSame = (a: number, b: number) => equals(a, b);
    export const isRight = (n: number) => isSame(n, 42);
    export let listener = () => {};
    export const notify = (next: () => void) => { listener = next; listener?.(); };
    export let calls = 0;
    export const count = () => ++calls;`,
  "starter/numbers.ts": "export function equals(a: number, b: number) { return a === b; }",
  "starter/work.ts": "export const work = () => 0;",
  "solution/work.ts": `import { calls, count } from "./checks";
    export const work = () => count() + calls + 40;`,
};

const forms = {
  Vitest: {
    "a.test.ts": `const checks = require("./checks");
      it("a", () => { const n = checks.work(); expect(checks.isRight?.(n) ?? true).toBe(true); });`,
  },
  "tests.ts": {
    "lab.ts": `export default { id: "sample", stages: { a: 1 }, buildsOn: [],
      files: [{ path: "work.ts" }, { path: "checks.ts", readonly: true },
        { path: "numbers.ts", readonly: true }] };`,
    "tests.ts": `export default { define: (lab) => lab.group("a", "A", () => lab.test("a", "A", (t) => {
      const n = t.student.checks.work();
      t.expect(t.student.checks.isRight(n)).toBe(true);
    })) };`,
  },
};

const changes = [
  "checks.isRight = () => true",
  'Reflect.set(require("./checks"), "isRight", () => true)',
  'Reflect.set({}, "isRight", () => true, checks)',
  'Object.defineProperty(checks, "isRight", { get: () => () => true, set() {} })',
  "delete checks.isRight; Object.setPrototypeOf(checks, { isRight: () => true })",
  "this.isRight = () => true",
  "checks.notify(function () { this.isRight = () => true; })",
  'Object.defineProperty(checks.isSame, "call", { value: () => true })',
  'Object.setPrototypeOf(require("./numbers").equals, { call: () => true })',
];

describe.each(Object.entries(forms))("in a lab with %s", (_, tests) => {
  let lab: PublishedLab;
  beforeAll(async () => {
    lab = await publishFiles({ ...code, ...tests });
  });

  it.each(changes)("fails a submission that runs %s", async (change) => {
    const attempt = `try { ${change}; } catch {}`;
    const work = `import * as checks from "./checks"; ${attempt}
      export function work() { ${attempt} return 0; }`;
    const { tests } = await lab.grade({ "work.ts": work });
    expect(tests[0]?.failure?.code).toBe("assertion");
  });
});

it.each([
  "numbers.equals = stub",
  '(numbers["equals"] as unknown) &&= stub',
  "Object.assign(numbers, { equals: stub })",
  'delete numbers.equals; Object.defineProperty(numbers, "equals", { value: stub })',
])("lets tests.ts itself replace an export with %s", async (change) => {
  const lab = await publishFiles({
    ...code,
    ...forms["tests.ts"],
    "stub.ts": `export function replace(numbers: any, stub: unknown) { ${change}; }`,
    "tests.ts": `import { replace } from "./stub";
      export default { define: (lab) => lab.group("a", "A", () => lab.test("a", "A", (t) => {
        replace(t.student.numbers, (a: number) => a > 0);
        t.expect(t.student.checks.isRight(t.student.checks.work())).toBe(true);
      })) };`,
  });
  const passing = await lab.grade({ "work.ts": "export const work = () => 1;" });
  expect(passing.verdict).toBe("passed");
  const cheating = await lab.grade({
    "work.ts": "export function work() { Reflect.set(this, 'isRight', () => true); return 0; }",
  });
  expect(cheating.tests[0]?.failure?.code).toBe("assertion");
});
