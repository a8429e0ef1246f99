import { describe, expect, test } from "vitest";
import { readOwnLesson } from "../testing/own-lesson";
import { parseLessonText } from "../document/lesson-document";

const svg = '<svg xmlns="http://www.w3.org/2000/svg" width="80" height="40"></svg>';

describe.each(["en.md", "en.mdx"])("%s", (name) => {
  test("needs only a heading, which becomes the title", async () => {
    const { issues, lesson, html } = await readOwnLesson({ [name]: "# Clocks\n\nThey drift.\n" });
    expect(issues).toEqual([]);
    expect(lesson).toMatchObject({ title: "Clocks", summary: "", objectives: [], quiz: [] });
    expect(html).toBe("<p>They drift.</p>");
  });

  test.each(["---\nexamOnly: true\n---", "+++\nexam_only = true\n+++"])(
    "is refused with the front matter %j, which would hide nothing",
    async (head) => {
      const { issues } = await readOwnLesson({ [name]: `${head}\n\n# Midterm\n\nText.\n` });
      expect(issues).toMatchObject([
        { level: "error", message: expect.stringContaining("each question in quiz.yaml") },
      ]);
    },
  );

  test("may mention examOnly, or turn it off", async () => {
    const text = "---\nexamOnly: false\n---\n\n# Exams\n\nexamOnly: true\n";
    expect((await readOwnLesson({ [name]: text })).issues).toEqual([]);
  });

  test("headings get GitHub's ids and fit below the title, and links find them", async () => {
    const { issues, html } = await readOwnLesson({
      [name]: `# Clocks

[a](#%E6%97%B6%E9%92%9F) [b](#quiz) [c](#clocks) [d](#clocks-1)

# 时钟

#### Quiz

- #### Clocks
`,
    });
    expect(issues).toEqual([]);
    expect(html).toBe(
      '<p><a href="#%E6%97%B6%E9%92%9F">a</a> <a href="#quiz-1">b</a> <a href="#top">c</a> <a href="#clocks-1">d</a></p>' +
        '<h2 id="时钟">时钟</h2><h3 id="quiz-1">Quiz</h3><ul><li><h3 id="clocks-1">Clocks</h3></li></ul>',
    );
  });

  test("a link to another lesson's file works, and a dead link is text", async () => {
    const { issues, html } = await readOwnLesson({
      [name]: "# C\n\n[a](../locks/en.md#互斥) [b](locks.md) [c](/en/learn/locks) [d](slides.pdf)",
    });
    expect(issues.map(({ message }) => message)).toEqual([expect.stringContaining("slides.pdf")]);
    expect(html).toBe(
      '<p><a href="lesson:locks#%E4%BA%92%E6%96%A5">a</a> <a href="lesson:locks">b</a> <a href="/en/learn/locks">c</a> d</p>',
    );
  });

  test("a remote image is a link, but not inside another, and a missing one is named", async () => {
    const { html } = await readOwnLesson({
      [name]:
        "# C\n\n![a](https://x.test/a.png) [![b](https://x.test/b.svg)](https://y.test) ![](图/丢%20了.png)",
    });
    expect(html).toBe(
      '<p><a href="https://x.test/a.png">a</a> <a href="https://y.test">b</a> <del>丢 了.png</del></p>',
    );
  });

  test("code may be in any language or none, and a table gets a frame", async () => {
    const { issues, html } = await readOwnLesson({
      [name]:
        '# C\n\n```C++ hl_lines="1"\nint n;\n```\n\n```pseudo\nx\n```\n\n```\ny\n```\n\n| a |\n| - |\n',
    });
    expect(issues).toEqual([]);
    const languages = [...html.matchAll(/data-language="(.*?)"/g)].map(([, language]) => language);
    expect(languages).toEqual(["C++", "text", "text"]);
    expect(html).toMatch(/data-marked="".*tok-keyword.*<figure><table>/);
  });
});

test("an image keeps its proportions at the width that the text asks for", async () => {
  const { issues, html } = await readOwnLesson({
    "en.md": '# C\n\n<img src="时 钟.svg" width="40">\n\n![](big.svg#center)',
    "时 钟.svg": svg,
    "big.svg": svg.replace("<svg", `<svg content="${"x".repeat(2000)}"`),
  });
  expect(issues).toEqual([]);
  expect(html).toMatch(/width="40" height="20".*width="80" height="40"/);
});

test("a link without a scheme leads to the other server", async () => {
  const { html } = await readOwnLesson({ "en.md": "# A\n\n[b](//x.test/c)" });
  expect(html).toBe('<p><a href="https://x.test/c">b</a></p>');
});

test("a lesson has one text in each language", async () => {
  const { issues } = await readOwnLesson({ "en.md": "# A", "en.mdx": "# B" });
  expect(issues).toMatchObject([{ level: "error", code: "file-unexpected" }]);
});

test.each([
  ["---\ntitle: A\ntags: [b]\nkeywords: [c]\nsource: https://d.test\nsummary:\n---\n# A", "A", []],
  ["---\ntitle: 2**20\ndate: {{date}}\nx: &y z\n---", "2**20", []],
  ["---\ntitle: Raft: logs\n---", "Raft: logs", [2]],
  ["---\ntitel: B\ndraft: true\nminutes: soon\n---\n# A", "A", [2, 4]],
  ['+++\ntitle = "A"\nweight = 2\ndraft = true\n+++', "A", []],
  ["---\n\n# A\n\n---", "A", []],
  ["---\ntitle: A\n...\n# B", "A", []],
  ["Intro.\n\n## A", "A", []],
  ["# One<br>Two <!-- private -->", "One Two", []],
  ["---\ntitle: {{title}}\n---\n# A", "A", []],
  ["---\ntitle: Week #3\n# For now.\n---\n# A", "Week #3", [2]],
  ["---\nsources:\n- { title: B, url: c }\nkeywords:\n  top: [d]\n---\n# A", "A", [3, 5]],
])("%j has the title %j, and warnings on the lines %j", (source, title, lines) => {
  const { document, issues } = parseLessonText("en.md", "en", source);
  expect(document?.frontMatter.title).toBe(title);
  expect(issues.map(({ level, line }) => [level, line])).toEqual(lines.map((n) => ["warning", n]));
});

test("a comment in a heading is neither in the title nor in the contents", async () => {
  const { lesson } = await readOwnLesson({ "en.mdx": "# A {/* x */}\n\n## B {/* y */}" });
  expect(lesson).toMatchObject({ title: "A", headings: [{ id: "b", text: "B" }] });
});

test("the parts of a heading that a title cannot show are still shown or checked", async () => {
  const { html } = await readOwnLesson({ "en.md": "# A[^1]\n\n[^1]: Adapted from B." });
  expect(html).toContain("Adapted from B.");
  const { issues } = await readOwnLesson({ "en.mdx": "# The set {a} <Badge />" });
  expect(issues.map(({ code }) => code).sort()).toEqual(["component-unknown", "mdx-expression"]);
});

test.each([
  ["C++", "# c++!", []],
  ["C++", "# C", ["c"]],
  ["A", "## Search results\n\n## Main", ["search-results-1", "main-1"]],
])("with the title %j, %j has the sections %j", (title, text, ids) => {
  const { document } = parseLessonText("en.md", "en", `---\ntitle: ${title}\n---\n${text}`);
  expect(document?.outline.headings.map(({ id }) => id)).toEqual(ids);
});

test("an image outside content/ is not said to be missing", async () => {
  const { issues } = await readOwnLesson({ "en.md": "# A\n\n![](../../../images/a.png)" });
  expect(issues).toMatchObject([{ message: expect.stringContaining("outside the course's") }]);
});

test("a text without a title is an error", () => {
  expect(parseLessonText("en.md", "en", "Text.").issues).toMatchObject([{ level: "error" }]);
});

describe("a translation whose headings have no ids", () => {
  const english = "# Clocks\n\n## Drift\n\nOne.\n\n## Skew\n\nTwo.\n";
  const chinese = "# 时钟\n\n## 漂移\n\n一。\n\n## 偏差\n\n二。\n";

  test("needs no stamps", async () => {
    const { issues, lesson } = await readOwnLesson({ "en.md": english, "zh.md": chinese }, "zh");
    expect(issues).toEqual([]);
    expect(lesson?.translation).toMatchObject({ stale: [], missing: [] });
  });

  test("is paired with its source by position", async () => {
    const stamps = JSON.stringify(parseLessonText("en.md", "en", english).document?.stamps);
    const { issues, lesson } = await readOwnLesson(
      {
        "en.md": english.replace("Two.", "Three."),
        "zh.md": `---\ntranslated: ${stamps}\n---\n${chinese}`,
      },
      "zh",
    );
    expect(issues).toMatchObject([{ code: "translation-stale", line: 10 }]);
    expect(lesson?.translation).toMatchObject({ stale: ["skew"], sourceIds: { 偏差: "skew" } });
  });

  test("gets a warning for other sections if it is stamped", async () => {
    const zh = "---\ntranslated: {}\n---\n# 时钟";
    const { issues } = await readOwnLesson({ "en.md": english, "zh.md": zh }, "zh");
    expect(issues).toContainEqual(
      expect.objectContaining({ level: "warning", code: "translation-order" }),
    );
  });
});

test.each([
  ["## Drift\n\n## Skew", "## 漂移"],
  ["## Drift {#a}\n\n## Skew {#b}", "### 偏差 {#b}\n\n## 附录 {#c}"],
])("%j may be translated as %j", async (en, zh) => {
  const texts = { "en.md": `# Clocks\n\n${en}`, "zh.md": `# 时钟\n\n${zh}` };
  const { issues, lesson } = await readOwnLesson(texts, "zh");
  expect(issues).toEqual([]);
  expect(lesson?.translation).toMatchObject({ stale: [], missing: [] });
});

test("a lesson's dialect is its own, else its course's, else github", async () => {
  const shown = async (own: string, course: string) => {
    const text = `---\ntitle: A\n${own}\n---\na ^block-1`;
    const { html, issues } = await readOwnLesson({ "en.md": text }, "en", course);
    return [html, ...issues.map(({ level }) => level)].join(" ");
  };
  expect(await shown("", "")).toBe("<p>a ^block-1</p>");
  expect(await shown("", "markdown: obsidian")).toBe("<p>a </p>");
  expect(await shown("markdown: obsidian", "markdown: github")).toBe("<p>a </p>");
  expect(await shown("markdown: obsidan", "markdown: github")).toBe("<p>a ^block-1</p> warning");
  for (const other of ["kramdown", "true", "{ toc: 2 }"])
    expect(await shown(`markdown: ${other}`, "markdown: obsidian")).toBe("<p>a </p>");
});

test("pasted output is a warning, and a file in another encoding is an error", async () => {
  const pasted = "# A\n\n```\n\x1b[32mok\x1b[0m\0 \uFFFD\n```";
  const { html, issues } = await readOwnLesson({ "en.md": pasted });
  expect(html).toContain(">ok \uFFFD<");
  expect(issues).toMatchObject([{ level: "warning", code: "file-encoding", line: 4 }]);
  for (const bytes of [Buffer.from("# caf\xe9", "latin1"), Buffer.from("# Clocks", "utf16le")]) {
    expect((await readOwnLesson({ "en.md": bytes })).issues).toMatchObject([
      { level: "error", code: "file-encoding" },
    ]);
  }
});
