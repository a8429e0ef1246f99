import { expect, it } from "vitest";
import { mergeOrder } from "./order";

it("places a new item by its neighbors that nobody has moved", () => {
  const merged = (fresh: string) =>
    mergeOrder(
      [..."abM"],
      [...fresh],
      (item) => "ab".includes(item),
      (item) => item === "n",
    ).join("");
  expect(["nMab", "Mnab", "Manb"].map(merged)).toEqual(["nabM", "nabM", "anbM"]);
});
