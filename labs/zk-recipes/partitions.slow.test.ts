import { describe, expect, it } from "vitest";
import { runLockUnderFaults } from "./partitions";

const seeds = Array.from({ length: 40 }, (_, i) => i + 1);

describe("the reference's lock while everything fails", () => {
  it("has two holders now and then, but never lets an earlier one through the fence", async () => {
    const lives = await Promise.all(seeds.map((seed) => runLockUnderFaults(seed, true)));
    expect(lives.filter(({ hadTwoHolders }) => hadTwoHolders).length).toBeGreaterThan(10);
    expect(lives.flatMap(({ intrusion = [] }) => intrusion)).toEqual([]);
    expect(lives.every(({ isAlive }) => isAlive)).toBe(true);
  });

  it("lets it through where there is none", async () => {
    const lives = await Promise.all(seeds.map((seed) => runLockUnderFaults(seed, false)));
    expect(lives.filter(({ intrusion }) => intrusion !== undefined).length).toBeGreaterThan(10);
  });
});
