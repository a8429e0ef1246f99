import { expect, it } from "vitest";
import { finiteWatch, fixedRandom, highestRandom, lowestRandom } from "./fakes";

it.each([
  ["lowest", lowestRandom, 300, "a"],
  ["middle", fixedRandom(0.5), 450, "b"],
  ["highest", highestRandom, 600, "c"],
])("every method of the %s random source draws the same", (_, random, number, item) => {
  expect(random.int(300, 600)).toBe(number);
  expect(300 + Math.floor(random.next() * 301)).toBe(number);
  expect(random.pick(["a", "b", "c"])).toBe(item);
});

it("draws from a range of more than 32 bits", () => {
  expect(fixedRandom(0.5).int(0, 2 ** 40) / 2 ** 40).toBeCloseTo(0.5);
});

it("ends a watch when it is stopped", async () => {
  const event = { type: "ADDED", object: {} } as const;
  const watch = finiteWatch([event, event]);
  expect(await watch.next()).toBe(event);
  watch.stop();
  expect(await watch.next()).toBeUndefined();
});
