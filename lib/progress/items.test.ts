import { expect, it, onTestFinished, vi } from "vitest";
import { itemExchangeSchema } from "./items";

const accepts = (text: string): boolean =>
  itemExchangeSchema.safeParse({ save: [{ key: "file/a", text, lineage: { a: 1 }, savedAt: 5 }] })
    .success;

it("takes a text or a deletion as an item", () => {
  expect(['"[[[]]]"', '""', "null"].filter(accepts)).toHaveLength(3);
  expect(['"open', '"a"[]', "nullish", "7", ""].filter(accepts)).toEqual([]);
});

it.each(["[", " [", '{"a":'])("refuses an item that nests %j, without building it", (level) => {
  const parse = vi.spyOn(JSON, "parse");
  onTestFinished(() => parse.mockRestore());

  expect(accepts(level.repeat(1_000))).toBe(false);
  expect(parse).not.toHaveBeenCalled();
});
