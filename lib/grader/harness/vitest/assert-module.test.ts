import assert from "node:assert";
import { expect, it } from "vitest";
import { looseAssert, strictAssert, type Check } from "./assert-module";

class Point {
  x = 1;
}
const cycle = (value: number) => {
  const node = { value };
  return Object.assign(node, { next: node });
};
const symbol = Symbol("a");

/** Each call gives new objects, so that each value is also compared with its copy. */
const createValues = () => [
  ...[NaN, 0, -0, 1, "1", "", 1n, true, null, undefined, symbol, cycle],
  ...[{}, { x: 1 }, { x: "1" }, { x: NaN }, { x: undefined }, { [symbol]: 1 }, new Point()],
  ...[Object.create(null), cycle(1), cycle(2), [], [1], [1, 2], [undefined], Array(1)],
  ...[Object.assign([1], { x: 1 }), Object(1), Object(2), Object("1"), Object(1n)],
  ...[new Date(0), new Date(1), /a/, /a/g, Object.assign(/a/g, { lastIndex: 1 })],
  ...[new Error("a"), new Error("b"), new TypeError("a"), new Error("a", { cause: 1 })],
  ...[new AggregateError([1], "a"), new AggregateError([2], "a")],
  ...[[], [1], ["1"], [1, 2], [2, 1], [{}, {}], [{}, { x: 1 }], [null], [undefined]].map(
    (items) => new Set<unknown>(items),
  ),
  ...[
    [1, 1],
    [1, 2],
    ["1", 1],
    [{}, 1],
    [1, undefined],
    [2, undefined],
  ].map((entry) => new Map([entry as never])),
  ...[Uint8Array.of(1), Uint8Array.of(2), Int8Array.of(1), Float64Array.of(0), Float64Array.of(-0)],
  ...[1, 2].flatMap((byte) => [
    Uint8Array.of(byte).buffer,
    new DataView(Uint8Array.of(byte).buffer),
  ]),
  Object.create(Map.prototype),
];

function findError(check: () => unknown): Error | undefined {
  try {
    check();
    return undefined;
  } catch (error) {
    return error as Error;
  }
}

it.each(["equal", "notEqual", "strictEqual", "deepEqual", "deepStrictEqual"])(
  "%s has Node's verdicts",
  (name) => {
    // Node's own messages are slow to make.
    const message = new Error("differs");
    const differences = createValues().flatMap((a, i) =>
      createValues().flatMap((b, j) => {
        const [ours, nodes] = [looseAssert, assert].map(
          (each) => !findError(() => Reflect.get(each, name)(a, b, message)),
        );
        return ours === nodes ? [] : `${i} and ${j}`;
      }),
    );
    expect(differences).toEqual([]);
  },
);

const strict = strictAssert as Check &
  Record<"equal" | "deepEqual" | "partialDeepStrictEqual" | "throws", Check>;

it.each([
  [{ a: { b: 1, c: 2 } }, { a: { b: 1 } }, true],
  [[1, 2, 3], [1, 3], true],
  [new Set([{ a: 1, b: 2 }, 2]), new Set([{ a: 1 }]), true],
  [new Point(), { x: 1 }, true],
  [[1, 2, 3], [3, 1], false],
  [{ a: 1 }, { a: "1" }, false],
  [{}, { a: undefined }, false],
])("compares %o with its part %o", (actual, expected, passes) => {
  expect(!findError(() => strict.partialDeepStrictEqual(actual, expected))).toBe(passes);
});

const throwing = (error: unknown) => () => {
  throw error;
};

it.each([
  [() => strict.deepEqual(new Set([1]), new Set([2])), /^Expected .*1.* to deeply equal .*2/],
  [() => strict.equal(1n, 2n), /^Expected 1n to strictly equal 2n/],
  [() => strict.equal([1], [1]), /are two objects/],
  [() => strict(0), /truthy value, but got 0/],
  [() => strict.equal(1, 2, "my own"), /^my own$/],
  [
    () => strict.throws(throwing({ ids: new Set([1]) }), { ids: new Set([2]) }),
    /"ids" to be .*2.*, but it is .*1/,
  ],
  [
    () => strict.throws(() => {}, { name: "TypeError" }),
    /Missing expected exception \(TypeError\)/,
  ],
])("says what is wrong in %s", (check, message) => {
  expect(findError(check)?.message).toMatch(message);
});
