import { expect, it } from "vitest";
import { selectTests } from "./selection";

const title = { en: "", zh: "" };
const groups = [
  { id: "store", title, splitFrom: "indexer" },
  { id: "indexer", title },
];
const tests = groups.map(({ id }) => ({ id: `${id}.a`, group: id, title, hidden: false }));

it.each([
  ["indexer", ["store.a", "indexer.a"]],
  ["store", ["store.a"]],
  ["2", ["indexer.a"]],
])("selects the tests of %j in a lab with a split stage", (name, expected) => {
  expect(selectTests({ groups, tests }, name, "en")).toEqual(expected);
});
