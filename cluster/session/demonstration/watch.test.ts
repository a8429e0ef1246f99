import { expect, it } from "vitest";
import {
  createForwarder,
  watchInstances,
  watchItems,
  watchRejections,
  watchResults,
} from "./watch";

it("watches a method that a student wrote as a field, also in a subclass", () => {
  const exports = {
    Counter: class {
      #count = 0;
      add = (step: number): number => (this.#count += step);
    },
  };
  const seen: number[] = [];
  watchInstances(exports, "Counter", (counter) =>
    watchResults(counter, "add", (sum) => seen.push(sum)),
  );
  class Subclass extends exports.Counter {}
  const counter = new Subclass();
  expect([counter.add(2), counter.add(3)]).toEqual([2, 5]);
  expect(seen).toEqual([2, 5]);
  expect(counter).toBeInstanceOf(Subclass);
});

it("returns the original result or promise, even if the probe throws", async () => {
  const exports = { pass: (value: unknown): unknown => value };
  watchResults(exports, "pass", () => {
    throw new Error("a probe's mistake");
  });
  expect(exports.pass(1)).toBe(1);
  const rejected = Promise.reject(new Error("the student's"));
  expect(exports.pass(rejected)).toBe(rejected);
  await expect(rejected).rejects.toThrow("the student's");
});

it("passes on a rejection, and leaves it to the caller", async () => {
  const exports = { fail: (name: string) => Promise.reject(new Error(`${name} is down`)) };
  const seen: string[] = [];
  watchRejections(exports, "fail", ({ message }, [name]) => seen.push(`${name}: ${message}`));
  await expect(exports.fail("policy")).rejects.toThrow("policy is down");
  expect(seen).toEqual(["policy: policy is down"]);
});

it("takes no more from a generator than its caller does", () => {
  const generator = (function* () {
    yield* [1, 2, 3];
  })();
  const seen: (readonly number[])[] = [];
  watchItems(generator, (items) => seen.push(items));
  const [first, second] = generator;
  expect([first, second]).toEqual([1, 2]);
  expect(seen).toEqual([[1, 2]]);
});

it("leaves out the other callers of a shared object", () => {
  const shared = new Set<string>();
  const forwarder = createForwarder(shared);
  const seen: string[] = [];
  watchResults(forwarder, "add", (_, [value]) => seen.push(value));
  forwarder.add("mine");
  shared.add("theirs");
  expect(seen).toEqual(["mine"]);
  expect(forwarder.size).toBe(2);
});
