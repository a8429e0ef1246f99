import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { combine } from "./course/combine";
import { textIn, writeTree } from "./course/mirror";
import { platform, treeOf } from "./course/testing";
import { clearConflicts, stampTranslation } from "./stamp";

function temporaryRoot(): string {
  const root = mkdtempSync(path.join(tmpdir(), "stamp-"));
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(root, { recursive: true });
  });
  vi.stubEnv("RECONCILE_ROOT", root);
  return root;
}

it.each(["", "---\ntags:   [a]\n---\n\n"])(
  "stamps a Markdown file that begins with %j",
  async (front) => {
    const root = temporaryRoot();
    const file = "content/time/clocks/zh.md";
    const course = treeOf({
      "content/course.yaml": "modules: [{ id: time, title: Time, lessons: [clocks] }]",
      "content/time/clocks/en.md": "# Clocks\n\n## Drift\n",
      [file]: `${front}# 时钟\n\n## 漂移\n`,
    });
    writeTree(root, course);
    await stampTranslation("clocks");
    await stampTranslation("clocks");
    expect(readFileSync(path.join(root, file), "utf8").replace(/"?[\da-f]{10}"?/g, "x")).toBe(
      `${front.slice(0, -5) || "---\n"}translated:\n  front-matter: x\n  top: x\n  drift: x\n---\n\n# 时钟\n\n## 漂移\n`,
    );
  },
);

it("replaces old stamps that have a comment between them", async () => {
  const root = temporaryRoot();
  const file = "content/time/clocks/zh.md";
  const course = treeOf({
    "content/course.yaml": "modules: [{ id: time, title: Time, lessons: [clocks] }]",
    "content/time/clocks/en.md": "# Clocks",
    [file]: "---\ntranslated:\n  a: old\n\n# Check.\n  top: old\n# Keep.\n---\n# 时钟",
  });
  writeTree(root, course);
  await stampTranslation("clocks");
  expect(readFileSync(path.join(root, file), "utf8")).toMatch(/^(?![^]*old)[^]*\n# Keep/);
});

const conflict = (ours: string, theirs: string) =>
  `<<<<<<< HEAD\n${ours}\n||||||| 75a15a3\n=======\n${theirs}\n>>>>>>> origin/main\n`;

function lessonWith(translation: string) {
  const root = temporaryRoot();
  const file = "content/time/clocks/zh.md";
  const course = treeOf({
    "content/course.yaml": "modules: [{ id: time, title: Time, lessons: [clocks] }]",
    "content/time/clocks/en.md": "# Clocks\n\n## Drift\n",
    [file]: translation,
  });
  writeTree(root, course);
  return () => readFileSync(path.join(root, file), "utf8");
}

it.each(["\n", "\r\n"])("replaces a merge conflict in the stamps, with %j", async (newline) => {
  const stamps = conflict('  top: "1111111111"\n  drift: aaaaaaaaaa', "  top: bbbbbbbbbb");
  const text = `---\ntranslated:\n${stamps}tags: [a]\n---\n# 时钟\n\n## 漂移\n`;
  const read = lessonWith(text.replaceAll("\n", newline));

  await stampTranslation("clocks", ["top"]);
  expect(read().replaceAll(newline, "\n")).toMatch(
    /^---\ntranslated:\n {2}top: (?!"1111111111"|b{10})\S+\n {2}drift: a{10}\ntags: \[a\]\n---\n# 时钟/,
  );
});

it("names a merge conflict in the text, and changes nothing", async () => {
  const stamps = conflict("  top: aaaaaaaaaa", "  top: bbbbbbbbbb");
  const text = `---\ntranslated:\n${stamps}---\n# 时钟\n${conflict("甲", "乙")}`;
  const read = lessonWith(text);

  await expect(stampTranslation("clocks")).rejects.toThrow("zh.md:11 has a merge conflict");
  expect(read()).toBe(text);
});

it("takes a conflict in a code block for an example, and resolves one in a manual page's stamps", () => {
  const example = `\`\`\`\n${conflict("a", "b")}\`\`\`\n`;
  const ours = "<!-- translated: a=aaaaaaaaaa -->";
  const read = lessonWith(example + conflict(ours, "<!-- translated: a=bbbbbbbbbb -->"));

  clearConflicts(["content/time/clocks/zh.md"]);
  expect(read()).toBe(`${example}${ours}\n`);
});

it("does not stamp a built-in translation that a course has not copied", async () => {
  const root = temporaryRoot();
  const source = "content/capstone/capstone/en.mdx";
  const course = treeOf({
    "content/course.yaml": "modules: [capstone]",
    [source]: `${textIn(platform, source)}\nOne more sentence.\n`,
  });
  const site = [...combine(platform, course)].filter(([file]) => file.startsWith("content/"));
  writeTree(root, new Map(site));
  await expect(stampTranslation("capstone")).rejects.toThrow("npm run override -- capstone zh");
});
