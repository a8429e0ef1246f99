import * as fc from "fast-check";
import { expect, it } from "vitest";
import { chooseEntries } from "./exam-pools";

/** Tries every paper. */
function canFill([pool, ...rest]: string[][], used: string[] = []): boolean {
  return !pool || pool.some((id) => !used.includes(id) && canFill(rest, [...used, id]));
}

it("fills overlapping pools without a repeated question whenever that is possible", async () => {
  const pool = fc.shuffledSubarray(["l/a", "l/b", "l/c", "l/d", "l/e"], { minLength: 1 });
  const property = fc.property(fc.array(pool, { maxLength: 6 }), (pools) => {
    const chosen = chooseEntries(pools);
    const valid = chosen.filter((id, index) => id && pools[index]!.includes(id));
    expect(new Set(valid).size).toBe(chosen.filter(Boolean).length);
    expect(valid.length === pools.length).toBe(canFill(pools));
  });
  await fc.assert(property, { seed: 1, numRuns: 500 });
});

it("repeats a generator to leave a question for the pool that needs it", () => {
  expect(chooseEntries([["dns"], ["dns", "l/a"], ["l/a"]])).toEqual(["dns", "dns", "l/a"]);
});

it("repeats a pool's generators evenly", () => {
  const pools = Array.from({ length: 7 }, () => ["a", "b", "c"]);
  expect(chooseEntries(pools).join("")).toBe("abcabca");
});
