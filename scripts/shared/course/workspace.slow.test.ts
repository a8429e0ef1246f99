import { mkdtempSync, readdirSync, rmSync, utimesSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { temporaryProject } from "@/lib/content/testing/temporary-project";
import { readText, writeFileAtomic } from "@/lib/files";
import { describeCourse, Workspace } from "./workspace";

test("a folder with other files is refused as a workspace, and keeps them", () => {
  const course = mkdtempSync(path.join(tmpdir(), "reconcile-workspace-"));
  onTestFinished(() => rmSync(course, { recursive: true }));
  writeFileAtomic(path.join(course, "content/course.yaml"), "modules: []\n");

  expect(() => new Workspace(course, course).update()).toThrow("Set COURSE_WORKSPACE to a new");
  expect(readdirSync(course)).toEqual(["content"]);
});

test("a preview starts with a mistake in course.yaml, and gets the course after the repair", () => {
  const lesson = "content/a/b/en.md";
  const manifest = "modules:\n  - { id: a, title: A, summary: A., lessons: [{ id: b }] }\n";
  const { root, write } = temporaryProject({
    "content/course.yaml": `${manifest}broken: [\n`,
    [lesson]: "# One\n",
  });
  const workspace = new Workspace(root, path.join(root, ".reconcile"));
  expect(workspace.updateOrUseEmptyCourse()?.message).toMatch(/content\/course\.yaml:\d+/);
  // An update without an edit would take the mistake off the page.
  expect(workspace.update()).toBe(false);

  write({ "content/course.yaml": manifest });
  expect(workspace.update()).toBe(true);
  expect(readText(path.join(workspace.folder, lesson))).toBe("# One\n");
});

test("a preview does not start in a folder without a course", () => {
  const { root } = temporaryProject({ "content/notes.md": "" });
  const workspace = new Workspace(root, path.join(root, ".reconcile"));
  expect(() => workspace.updateOrUseEmptyCourse()).toThrow("has no content/course.yaml");
});

test("a course's record changes when npm upgrades a scoped package", () => {
  const installed = "node_modules/.package-lock.json";
  const { root } = temporaryProject({ [installed]: "{}" });
  const before = describeCourse(root);
  utimesSync(path.join(root, installed), 1, 1);
  expect(describeCourse(root)).not.toEqual(before);
});

test("an update copies only the edits, restores a deleted workspace, and retries a failed write", () => {
  const lesson = "content/a/b/en.md";
  const other = "content/a/c/en.md";
  const manifest =
    "modules:\n  - { id: a, title: A, summary: A., lessons: [{ id: b }, { id: c }] }\n";
  const { root, write } = temporaryProject({
    "content/course.yaml": manifest,
    [lesson]: "# One\n",
    [other]: "# Other\n",
  });
  const workspace = new Workspace(root, path.join(root, ".reconcile"));
  const copyOf = (file: string) => readText(path.join(workspace.folder, file));
  expect([workspace.update(), workspace.update()]).toEqual([true, false]);

  // An update that compared every file would undo this.
  write({ ".reconcile/LICENSE": "untouched", [lesson]: "# Two\n", [other]: null });
  expect(workspace.update()).toBe(true);
  expect([lesson, other, "LICENSE"].map(copyOf)).toEqual(["# Two\n", undefined, "untouched"]);

  rmSync(workspace.folder, { recursive: true });
  write({ [other]: "# Back\n" });
  workspace.update();
  expect([lesson, other].map(copyOf)).toEqual(["# Two\n", "# Back\n"]);

  const added = "content/a/d/en.md";
  write({ ".reconcile/content/a/d": "a file in the folder's place", [added]: "# New\n" });
  expect(() => workspace.update()).toThrow();
  write({ ".reconcile/content/a/d": null });
  expect(workspace.update()).toBe(true);
  expect(copyOf(added)).toBe("# New\n");
});
