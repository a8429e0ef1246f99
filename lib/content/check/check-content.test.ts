import { expect, test } from "vitest";
import { memoryFiles } from "../files/files";
import { builtFile } from "../store/built-files";
import { stampedProject } from "../testing/stamped";
import { checkContent } from "./check-content";

test("a lab's prebuilt texts are used without reading its files", async () => {
  const files = memoryFiles({ ...stampedProject(), "labs/loop-lab/hints/en.mdx": "## A\n\n{" });
  const texts = { instructions: { code: "prebuilt" }, hints: [] };
  const { built, issues } = await checkContent(files, undefined, [], () => texts);
  expect(issues).toEqual([]);
  expect(built.get(builtFile.labTexts("loop-lab", "en"))).toBe(texts);
  expect((await checkContent(files)).issues).toMatchObject([{ code: "mdx-syntax" }]);
});
