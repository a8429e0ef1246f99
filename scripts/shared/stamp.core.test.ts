import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { combine } from "./course/combine";
import { textIn, writeTree } from "./course/mirror";
import { platform, treeOf } from "./course/testing";
import { stampTranslation } from "./stamp";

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
