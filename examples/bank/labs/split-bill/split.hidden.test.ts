import { expect, it } from "vitest";
import { split } from "./solution/split";

it("splits fewer cents than there are people", () => {
  expect(split(3, 5)).toEqual([1, 1, 1, 0, 0]);
});
