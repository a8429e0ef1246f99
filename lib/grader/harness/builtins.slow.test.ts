/** Compares each built-in that a lab replaces with Node's own. */
import vm from "node:vm";
import { build } from "esbuild";
import * as fc from "fast-check";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { structuredClone as ourClone } from "./structured-clone";
import * as encoding from "./text-encoding";

const lab = vm.createContext(vm.constants.DONT_CONTEXTIFY);
beforeAll(async () => {
  vi.stubEnv("TZ", "UTC");
  const contents = 'import { replaceBuiltins } from "./builtins"; replaceBuiltins(globalThis);';
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: import.meta.dirname },
    bundle: true,
    write: false,
  });
  vm.runInContext(`"use strict";${outputFiles[0]?.text}`, lab);
});
afterAll(() => void vi.unstubAllEnvs());

function outcome(run: () => unknown): unknown {
  try {
    const value = run();
    // Some versions of Node put a narrow space before AM and PM.
    return typeof value === "string" ? value.replaceAll("\u202f", " ") : value;
  } catch (error) {
    return `throws ${(error as Error).name}`;
  }
}

function agrees(code: string): void {
  expect(
    outcome(() => vm.runInContext(code, lab)),
    code,
  ).toBe(outcome(() => vm.runInThisContext(code)));
}

async function agreesOn<T>(values: fc.Arbitrary<T>, code: (value: T) => string): Promise<void> {
  await fc.assert(
    fc.property(values, (value) => agrees(code(value))),
    { seed: 1, numRuns: 500 },
  );
}

const json = JSON.stringify;
const times = fc.noBias(fc.integer({ min: -3e13, max: 3e14 }));

describe("Date", () => {
  test.each([
    "toString",
    "toDateString",
    "toTimeString",
    "toUTCString",
    "toISOString",
    "toLocaleString",
    "toLocaleDateString",
  ])("%s, and parsing its result", (method) =>
    agreesOn(
      times,
      (ms) => `{ const text = new Date(${ms}).${method}("en-US"); text + Date.parse(text) }`,
    ),
  );
  test.each([
    "",
    "soon",
    "2020",
    "2020-02-30",
    "2020-02-32",
    "2020-00-01",
    "2020-01-00",
    "0050-03-01",
    "-000001-12-31T00:00:00Z",
    "2020-01-01T24:00:00Z",
    "2020-01-01T24:00:01Z",
    "2020-01-01T23:59:60Z",
    "2020-01-31t10:00:00.9999999999z",
    "2020-01-01 10:00:00+0800",
    "2020-01-01T10:00-03:30",
    "March 2, 2026",
    "+275760-09-13T00:00:00.001Z",
  ])("parses %j", (text) => agrees(`Date.parse(${json(text)})`));
});

test("localeCompare", async () => {
  const ascii = Array.from({ length: 128 }, (_, code) => String.fromCharCode(code));
  for (const locale of ["en", "en-GB", "zh-CN", "zh-Hant-TW"])
    agrees(`${json(ascii)}.sort((a, b) => a.localeCompare(b, "${locale}")).join("")`);
  const options = fc.record(
    {
      numeric: fc.boolean(),
      sensitivity: fc.constantFrom("base", "accent", "case", "variant"),
      caseFirst: fc.constantFrom("upper", "lower"),
    },
    { requiredKeys: [] },
  );
  const texts = (units: string) =>
    fc.array(fc.string({ unit: fc.constantFrom(...units), maxLength: 4 }));
  for (const units of ["aAbB", "a-_:0129\0"]) {
    await agreesOn(
      fc.tuple(texts(units), options),
      ([list, given]) =>
        `${json(list)}.sort((a, b) => a.localeCompare(b, "en", ${json(given)})).join()`,
    );
  }
  await agreesOn(
    texts("ab09 -./"),
    (list) => `${json(list)}.sort((a, b) => a.localeCompare(b)).join()`,
  );
});

test("a number's toLocaleString", async () => {
  const digits = fc.integer({ min: 0, max: 6 });
  const options = fc.record(
    { useGrouping: fc.boolean(), minimumFractionDigits: digits, maximumFractionDigits: digits },
    { requiredKeys: [] },
  );
  const numbers = fc.oneof(
    fc.double(),
    fc.integer().map((n) => n / 10_000),
  );
  await agreesOn(
    fc.tuple(numbers, options),
    ([n, given]) => `(${n}).toLocaleString("en-US", ${json(given)})`,
  );
});

test.each([
  "[1234.5, null, 10n ** 20n, new Date(0), [-0]].toLocaleString('en')",
  "Uint16Array.of(1000, 2).toLocaleString('en')",
  "'节点-B'.localeCompare('节点-a', 'en')",
  "''.localeCompare.call(null, 'a')",
  "+new Date(['2020-01-01'])",
  "+new Date(1n)",
  "new Date(-1).getTimezoneOffset()",
  "new Date(0).setYear(99) + new Date(0).getYear()",
  "[2n, 1n].sort((a, b) => a - b).join()",
  "[Symbol(), Symbol()].sort().length",
  "{ const list = [2, 1]; list.sort((a, b) => (list.push(0), a - b)).join() }",
  "Math.pow(-0, 0.5)",
  "[Math.pow(8, 1 / 3), Math.pow(1000, 1 / 3), Math.pow(4, 1.5), Math.pow(1.1, 10), Math.pow(1 + 1e-9, 1e9)].join()",
  "[Math.log10(0.001), Math.exp(1), Math.log(Math.E), Math.log(1000) / Math.log(10), Math.log(8) / Math.log(2)].join()",
])("%s agrees", agrees);

test.each([
  "Date.parse('2020/1/2')",
  "new Date('Mar 2 2026 10:00 EST')",
  "new Date(0).toLocaleString('en-US', { timeZone: 'Asia/Shanghai' })",
  "new Date(0).toLocaleDateString('zh-CN')",
  "(1).toLocaleString('en', { style: 'percent' })",
  "'I'.toLocaleLowerCase('tr')",
  "'a'.localeCompare('b', 'sv')",
  "'ä'.localeCompare('z')",
  "'甲'.localeCompare('乙')",
  "structuredClone(1, { transfer: [new ArrayBuffer(1)] })",
])("%s is refused", (code) => {
  expect(() => vm.runInContext(code, lab)).toThrow("is not available in a lab");
});

describe("structuredClone", () => {
  test("copies what Node's copies", async () => {
    const values = fc.anything({
      withBigInt: true,
      withBoxedValues: true,
      withDate: true,
      withMap: true,
      withSet: true,
      withNullPrototype: true,
      withSparseArray: true,
      withTypedArray: true,
    });
    const examples = [
      /a/gi,
      new RangeError("x", { cause: 1 }),
      JSON.parse('{"__proto__":{"a":1}}'),
      new (class {
        a = 1;
      })(),
      () => 1,
      Symbol(),
      Promise.resolve(),
      new WeakMap(),
    ];
    await fc.assert(
      fc.property(
        values,
        (value) =>
          void expect(outcome(() => ourClone(value))).toEqual(
            outcome(() => structuredClone(value)),
          ),
      ),
      { seed: 1, examples: examples.map((value): [unknown] => [value]) },
    );
  });
  test("keeps cycles and shared parts, and shares nothing with the original", () => {
    const bytes = new Uint8Array(4);
    const value = { map: new Map<number, unknown>(), bytes, view: new DataView(bytes.buffer, 1) };
    value.map.set(1, value);
    const copy = ourClone(value) as typeof value;
    expect(copy.map.get(1)).toBe(copy);
    copy.view.setUint8(0, 7);
    expect([copy.bytes[1], bytes[1]]).toEqual([7, 0]);
  });
});

test.each(["", "a\n%é节😀", "\ud800x", "\ufeffx"])("TextEncoder and TextDecoder: %j", (text) => {
  const bytes = new TextEncoder().encode(text);
  expect(new encoding.TextEncoder().encode(text)).toEqual(bytes);
  expect(new encoding.TextDecoder().decode(bytes.buffer)).toBe(new TextDecoder().decode(bytes));
});
