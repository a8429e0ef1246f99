import { expect, test } from "vitest";
import { checkContent } from "../assemble/check-content";
import { memoryFiles } from "../files/files";
import { plainSections } from "../search/sections";
import { goodProject } from "../testing/good-project";
import { parseLessonText, parseMdxText } from "../document/lesson-document";
import { measureMainPath } from "../document/reading-time";

const words = (count: number) => "word ".repeat(count);
const text = `## Main {#main}

Before [a link](#limits).

<Fold id="limits" title="The \`limits\`">

Folded.

### Old {#old}

${words(2000)}

</Fold>

${words(510)}
`;
const treeOf = (source: string) => parseMdxText("en.mdx", source).document!.tree;

test("a fold is a section for search, and the text after it belongs to the section around it", () => {
  expect(plainSections(treeOf(text)).slice(1)).toMatchObject([
    { id: "main", text: expect.stringMatching(/^Before a link\. word/) },
    { id: "limits", title: "The limits", text: "Folded." },
    { id: "old" },
  ]);
});

test("the main path leaves out what is folded, and counts Chinese by characters", () => {
  const hidden = `<Changed since="1">\n\n${words(9)}\n\n</Changed>\n\n<Figure name="f">\n\n${words(9)}\n\n</Figure>`;
  expect(measureMainPath(treeOf(`${text}\n${hidden}`))).toMatchObject({ words: 514, figures: 1 });
  expect(measureMainPath(treeOf(`${"调和".repeat(600)} Pod。`))).toMatchObject({
    words: 1,
    minutes: 4,
  });
});

test("a lesson's time includes its scenes, predictions and exercises", () => {
  const fence = (title: string, code: string) => `\`\`\`ts title="${title}"\n${code}\n\`\`\``;
  const exercise = [
    '<Exercise id="sum">',
    fence("starter", "function sum(a, b) {\n}"),
    fence("answer", "function sum(a, b) {\n  const c = a + b;\n\n  return c;\n}"),
    "</Exercise>",
  ].join("\n\n");
  const timeWith = (more: string) => measureMainPath(treeOf(`${words(1_700)}\n\n${more}`));
  expect(timeWith("")).toMatchObject({ readingMinutes: 10, minutes: 10 });
  expect(timeWith('<Scene name="a" />\n\n<Scene name="b" />').minutes).toBe(15);
  expect(timeWith('<Scene name="a" set="x=1" />\n\n<Scene name="a" set="x=2" />').minutes).toBe(13);
  expect(timeWith('<Predict id="p" />').minutes).toBe(11);
  expect(timeWith(exercise)).toMatchObject({ readingMinutes: 10, minutes: 13 });
});

test.each([
  ["", 3],
  ["minutes: 40\n", 40],
])("with %j in its front matter, a lesson takes %i minutes", async (minutes, expected) => {
  const { "content/basics/loop/zh.mdx": _, ...project } = goodProject;
  const head = `---\ntitle: T\nsummary: S\n${minutes}updated: 2026-11-20\nobjectives: [O]\nkeywords: { limits: bounds }\n---\n`;
  const { issues, built } = await checkContent(
    memoryFiles({ ...project, "content/basics/loop/en.mdx": head + text }),
  );
  expect(issues.filter(({ level }) => level === "error")).toEqual([]);
  expect(built.get("build/content/lessons/loop.en.json")).toMatchObject({
    minutes: expected,
    headings: [{ id: "main" }, { id: "old" }],
  });
  expect(built.get("build/content/course.en.json")).toMatchObject({
    modules: [{ lessons: [{ minutes: expected }, {}] }],
  });
});

test.each([
  ["a prediction", "", '<Predict id="p" />', { minutes: 11, readingMinutes: 10 }],
  ["a stated time", "minutes: 30", "", { minutes: 30, readingMinutes: 30 }],
  [
    "that and an exercise",
    "minutes: 30",
    '<Exercise id="e" />',
    { minutes: 30, readingMinutes: 10 },
  ],
])("the reading time of a lesson with %s", (_name, field, more, times) => {
  const source = `---\ntitle: T\n${field}\n---\n\n${words(1_700)}\n\n${more}\n`;
  expect(parseLessonText("content/a/b/en.mdx", "en", source).document).toMatchObject(times);
});
