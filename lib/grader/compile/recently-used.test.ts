import { expect, test } from "vitest";
import { RecentlyUsed } from "./recently-used";

test("forgets what was used longest ago, as much as it must", () => {
  const cache = new RecentlyUsed<number>(10);
  cache.set("a", 1, 3);
  cache.set("b", 2, 3);
  cache.set("c", 3, 3);
  cache.set("c", 4, 3);
  cache.get("a");
  cache.set("d", 5, 4);
  expect(["a", "b", "c", "d"].map((key) => cache.get(key))).toEqual([1, undefined, 4, 5]);
  cache.set("huge", 6, 11);
  expect(["a", "huge"].map((key) => cache.get(key))).toEqual([undefined, undefined]);
});
