import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { writeWhole } from "@/lib/grader/publish/files";
import { Workspace } from "./workspace";

test("a folder with other files is refused as a workspace, and keeps them", () => {
  const course = mkdtempSync(path.join(tmpdir(), "reconcile-workspace-"));
  onTestFinished(() => rmSync(course, { recursive: true }));
  writeWhole(path.join(course, "content/course.yaml"), "modules: []\n");

  expect(() => new Workspace(course, course).update()).toThrow("Set COURSE_WORKSPACE to a new");
  expect(readdirSync(course)).toEqual(["content"]);
});
