/** Starts work on a course. The bundle of course.ts does it, in a process of its own. */
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { readRefusals } from "@/lib/lab-folder/refusals";
import { runOrExit } from "../../build-tools/build-or-exit";
import { toolFile } from "../../build-tools/project";
import { steps } from "../../build-tools/steps";
import { finished, startNode } from "../../launcher/children.mjs";
import { fail } from "../../launcher/output.mjs";
import { comesBuilt, root } from "../../launcher/root.mjs";
import { waitForStartBuild } from "../site/build";
import { buildWithoutDrafts } from "../site/without-drafts";
import type { Course, CourseUse } from "./current";
import { listDueSteps } from "./platform-steps";

/** The steps of the platform's build that a course's build starts from. */
export const seedSteps = [
  "labs",
  "types",
  "sandbox",
  "cluster",
  "editor",
  "roster",
  "highlighter",
  "tools",
  "student",
];

export type Task = (
  | { kind: "build" }
  | { kind: "preview"; content: boolean }
  | { kind: "release"; target: string }
  | { kind: "command"; use: CourseUse; checkout?: boolean; args: readonly string[] }
) & {
  /** With this, a refused lab does not fail the build. It is recorded in that folder, and left out. */
  refusalsFolder?: string | undefined;
};

export const needsBuild = (task: Task): boolean =>
  task.kind !== "command" || (task.use !== "edit-combined" && task.use !== "edit-own");

/** Resolves to the task's exit code. A checkout first builds as much of the platform as the task needs. */
export async function runForCourse(course: Course, task: Task): Promise<number> {
  const refusals = readRefusals(task.refusalsFolder);
  const platform =
    task.kind === "command"
      ? await buildWithoutDrafts(needsBuild(task) ? seedSteps : ["tools"], refusals)
      : await buildWithoutDrafts(undefined, refusals, () => buildForSite(course));
  const program = path.join(platform, path.relative(root, toolFile("course.mjs")));
  if (!canBuildCourses(program)) {
    fail(
      `This copy of Reconcile can serve a course, but not build the one in ${course.folder}.\nUse the builder image, the npm package or a checkout. See docs/own-course.md.`,
    );
  }
  const args = [program, JSON.stringify({ course, task })];
  // The site's data must never be in a workspace or a copy, which may be deleted at any time.
  const env = { RECONCILE_FOLDER: root, ...process.env };
  return finished(startNode(args, { cwd: platform, stdio: "inherit", env }));
}

async function buildForSite({ folder }: Course): Promise<void> {
  if (comesBuilt) return;

  await waitForStartBuild();
  const isRemix = async () => (await import("./remix")).isRemix(root, folder);
  await runOrExit(root, await listDueSteps(root, steps, isRemix));
}

function canBuildCourses(program: string): boolean {
  try {
    return Boolean(createRequire(import.meta.url).resolve("esbuild")) && existsSync(program);
  } catch {
    return false;
  }
}
