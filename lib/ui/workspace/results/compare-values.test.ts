import { expect, it } from "vitest";
import { print } from "@/lib/grader/harness/print";
import { compareLines, findDifferentItems } from "./compare-values";

/** The marked lines of two values, printed as a test prints them. */
function listMarked(expected: unknown, actual: unknown): string[] | undefined {
  const rows = compareLines({ expected: print(expected), actual: print(actual) });
  return rows?.flatMap((row) =>
    row.mark && "text" in row ? `${row.mark} ${row.text.trim()}` : [],
  );
}

const replaced = ["Replaced a@7", "Replaced d@6"];
const tombstones = ["Deleted tombstone of b@2", "Deleted tombstone of c@3"];
const all = [...tombstones, ...replaced];
const markTombstones = (mark: string) => tombstones.map((text) => `${mark} "${text}",`);

it("marks only the items that differ, although only one list fits on a line", () => {
  expect(listMarked(all, replaced)).toEqual(markTombstones("missing"));
  expect(listMarked(replaced, all)).toEqual(markTombstones("unexpected"));
});

it("does the same for a list inside another value", () => {
  expect(listMarked({ deltas: all }, { deltas: replaced })).toEqual(markTombstones("missing"));
  expect(listMarked([all], [replaced])).toEqual(markTombstones("missing"));
});

it("compares short lists of texts item by item, whatever the texts contain", () => {
  expect(listMarked(['a", "b', "], ["], ["], ["])).toEqual(['missing "a\\", \\"b",']);
  expect(listMarked([], ["leak"])).toEqual(['unexpected "leak",']);
});

it("does not call an item missing that is only in another place", () => {
  expect(listMarked(["a", "b", "c"], ["b", "c", "a"])).toEqual([
    'belongsHere "a",',
    'outOfOrder "a",',
  ]);
});

it("shows values whole if they are of different kinds, or if one is a condition", () => {
  expect(listMarked(all, undefined)).toBeUndefined();
  expect(listMarked(["a"], Promise.resolve())).toBeUndefined();
  const actual = print({ name: "web" });
  expect(compareLines({ expected: `[not] ${actual}`, actual })).toBeUndefined();
});

it("keeps short lists of numbers on one line, and finds the items that differ", () => {
  expect(listMarked([5, 10, 20], [5, 15])).toBeUndefined();
  expect(findDifferentItems({ expected: "[5, 10, 20]", actual: "[5, 15]" })).toEqual([1, 2]);
});

it("puts each changed line beside the one that was expected", () => {
  const rows = compareLines({
    expected: "{\n  a: 1,\n  b: 2,\n}",
    actual: "{\n  a: 3,\n  b: 4,\n}",
  });
  expect(rows?.map((row) => "text" in row && row.text.trim()).join("")).toBe(
    "{a: 1,a: 3,b: 2,b: 4,}",
  );
});
