import { expect, test } from "vitest";
import { memoryFiles } from "../files/files";
import { readLabTexts, splitHints } from "./lab-texts";
import { stampedProject } from "../testing/stamped";

const known = {
  lessons: new Set<string>(),
  labs: new Set(["loop-lab"]),
  terms: new Set<string>(),
  missions: new Set<string>(),
  figures: new Set<string>(),
};

test("hints are cut at their headings, and keep the lines of the file", () => {
  expect(splitHints("## Nudge {#a}\n\nThink.\n\n## Nearly\n\n```md\n## no hint\n```")).toEqual([
    { title: "Nudge", body: "\n\nThink." },
    { title: "Nearly", body: "\n\n\n\n\n\n```md\n## no hint\n```" },
  ]);
});

test("a heading can mark its hint as added later", () => {
  expect(splitHints("## The steps {#added}")).toEqual([
    { title: "The steps", isAdded: true, body: "" },
  ]);
});

test("a lab's instructions and hints are compiled", async () => {
  const loaded = await readLabTexts(memoryFiles(stampedProject()), "loop-lab", "zh", known);
  expect(loaded?.ok && loaded.value.hints.map(({ title }) => title)).toEqual([
    "提示",
    "几乎就是答案",
  ]);
  expect(loaded?.ok && loaded.value.instructions?.code).toContain("写出循环");
});

test("an unknown lab has no texts", async () => {
  expect(await readLabTexts(memoryFiles(stampedProject()), "lost", "en", known)).toBeNull();
});

test("a fault in a hint is reported at its line of the file", async () => {
  const files = stampedProject();
  files["labs/loop-lab/hints/en.mdx"] = "## One\n\nFine.\n\n## Two\n\nAn { open brace.\n";
  const loaded = await readLabTexts(memoryFiles(files), "loop-lab", "en", known);
  expect(loaded?.ok).toBe(false);
  expect(loaded?.issues.map(({ code, line }) => [code, line])).toEqual([["mdx-syntax", 7]]);
});

test("a lab's texts may be Markdown, in which a comment can hide a hint", async () => {
  const files = stampedProject();
  for (const kind of ["instructions", "hints"]) delete files[`labs/loop-lab/${kind}/en.mdx`];
  files["labs/loop-lab/instructions/en.md"] = "Return {name} if a <3.";
  files["labs/loop-lab/hints/en.md"] =
    "<!-- Draft -->\n## One\n\nThink.\n\n<!--\n## Two\n\nSecret\n-->\n";
  const loaded = await readLabTexts(memoryFiles(files), "loop-lab", "en", known);
  expect(loaded).toMatchObject({ issues: [], value: { hints: [{ title: "One" }] } });
  expect(JSON.stringify(loaded)).toContain("Return {name} if a <3.");
  expect(JSON.stringify(loaded)).not.toContain("Secret");
});

test("a lab's en.md beside its en.mdx is an error", async () => {
  const files = { ...stampedProject(), "labs/loop-lab/hints/en.md": "## One\n\nThink.\n" };
  const loaded = await readLabTexts(memoryFiles(files), "loop-lab", "en", known);
  expect(loaded?.issues).toMatchObject([{ level: "error", code: "file-unexpected" }]);
});

test.each([
  ["mdx", "A{/* SECRET */} **b** `<c>`", "A **b** `<c>`"],
  ["mdx", 'export const n = "SECRET".length;\n\nIt is {n}.{n > 9 && <b>SECRET</b>}', "It is 6."],
  ["mdx", "A\n\n:::instructor\nSECRET\n:::\n\n<p hidden>SECRET</p>\n\n[//]: # (SECRET)", "A"],
  ["mdx", 'export const Box = (props) => props.children;\n\n<Box key="SECRET">A</Box>', "A"],
  ["mdx", ":::tip[T]\n$a^2$\n:::", '<Callout kind="tip" title="T">\n\n$a^2$\n\n</Callout>'],
  ["mdx", "<details><summary>Q</summary>A</details>", "<details><summary>Q</summary>A</details>"],
  [
    "mdx",
    'export const show = () => document.getElementById("a");\n\nQ <b hidden id="a">A</b>',
    'Q <b id="a" hidden>A</b>',
  ],
  ["md", "<kbd>A</kbd><!-- SECRET -->", "<kbd>A</kbd>"],
  [
    "md",
    "<details><summary>Q</summary>A</details>",
    "<details><summary>Q</summary>\n\nA\n\n</details>",
  ],
])("a terminal gets only what the page has of the .%s text %j", async (format, text, shown) => {
  const files = stampedProject();
  for (const kind of ["instructions", "hints"]) delete files[`labs/loop-lab/${kind}/en.mdx`];
  files[`labs/loop-lab/instructions/en.${format}`] = text;
  files[`labs/loop-lab/hints/en.${format}`] = `## One\n\n${text}`;
  const loaded = await readLabTexts(memoryFiles(files), "loop-lab", "en", known);
  const { instructions = "", hints = "" } = loaded?.ok ? loaded.value.markdown : {};
  expect([instructions.trim(), hints.trim()]).toEqual([shown, `## One\n\n${shown}`]);
});

test.each(["instructions", "hints"])("a draft mark in a lab's %s is an error", async (kind) => {
  const files = stampedProject();
  const file = `labs/loop-lab/${kind}/en.mdx`;
  files[file] = `---\ndraft: true\n---\n\n${files[file]}`;
  const loaded = await readLabTexts(memoryFiles(files), "loop-lab", "en", known);
  expect(loaded?.ok).toBe(false);
  expect(loaded?.issues).toMatchObject([
    { file, message: expect.stringContaining("only a lesson can be a draft") },
  ]);
});

test("a lab's task may begin with words that look like a draft mark", async () => {
  const files = stampedProject();
  files["labs/loop-lab/instructions/en.mdx"] = "Return `{ draft: true }` for a new post.";
  const loaded = await readLabTexts(memoryFiles(files), "loop-lab", "en", known);
  expect(loaded?.issues).toEqual([]);
});
