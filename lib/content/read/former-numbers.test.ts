import { expect, it } from "vitest";
import { pagesOfSections } from "@/lib/ui/workspace/task-pages";
import { renumberStages } from "./former-numbers";

const groups = [
  { id: "list", splitFrom: "reflector" },
  { id: "store", splitFrom: "indexer" },
  { id: "reflector" },
  { id: "indexer" },
].map((stage, index) => ({
  ...stage,
  title: { en: `Stage ${index + 1}: ${stage.id}`, zh: `阶段 ${index + 1}：${stage.id}` },
}));
const lab = { groups, formerOrder: ["indexer", "reflector"] };

it.each([
  ["## Stage 1 · Store\n## Stage 2 · Watch", ["Stage 2, 4 · Store", "Stage 1, 3 · Watch"]],
  ["## 阶段 1 · 缓存\n## 阶段 2 · 监听", ["阶段 2、4 · 缓存", "阶段 1、3 · 监听"]],
])("shows a section with a former number at each of its stages: %j", (text, expected) => {
  const headings = renumberStages(text, lab).replaceAll("## ", "").split("\n");
  expect(headings).toEqual(expected);
  expect(pagesOfSections(headings, groups)).toEqual([
    ["store", "indexer"],
    ["list", "reflector"],
  ]);
});

it.each([
  ["## Stages 1 and 2: Why?", "## Stages 1, 2, 3, 4: Why?"],
  ["## 阶段 1、2：为什么？", "## 阶段 1、2、3、4：为什么？"],
])("renumbers a heading that names two stages: %s", (text, expected) => {
  expect(renumberStages(text, lab)).toBe(expected);
});

it("leaves a text with the current numbers alone", () => {
  const text = "## Stage 1 · List\n## Stage 3 · Watch";
  expect(renumberStages(text, lab)).toBe(text);
});
