import { expect, it } from "vitest";
import { createChineseIndexer } from "./chinese-indexer";
import { snippetOf } from "./snippet";
import { latinTerms } from "./terms";

const shown = (text: string, terms: string[]) =>
  snippetOf(text, terms)
    .map((part) => (part.isMatch ? `[${part.text}]` : part.text))
    .join("");

it("starts at the sentence with the most different terms, and marks whole words", () => {
  const text = `A pod runs. ${"Nothing here. ".repeat(30)}The kubelet evicts pods. Done.`;
  expect(shown(text, ["evict", "pod"])).toBe("…The kubelet [evicts] [pods]. Done.");
});

it("marks Chinese terms, and shows the beginning if nothing matches", () => {
  expect(shown("节点上的污点", ["污点"])).toBe("节点上的[污点]");
  expect(shown("Plain <b>text</b>", [])).toBe("Plain <b>text</b>");
});

it("indexes identifiers whole and in parts, and Chinese within words", () => {
  expect(latinTerms("the resourceVersion of pods")).toEqual([
    "resourceversion",
    "resourc",
    "version",
    "pod",
  ]);
  expect(createChineseIndexer([], [])("删除节点", true)).toEqual(["删除", "节点"]);
});
