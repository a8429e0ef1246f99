/** Runs commands for a course in a folder of its own. The work is done by scripts/shared/course/course.ts, from its bundle. */
import { existsSync } from "node:fs";
import path from "node:path";
import {
  checkNode,
  ensureBuilt,
  fail,
  isCheckout,
  loadSettings,
  root,
  toolOf,
} from "../../bootstrap.mjs";
import { finished, startNode } from "../../launcher/children.mjs";
import { releasesOf } from "../site/releases";

/** The steps of the platform's build that a course's build starts from. */
export const seedSteps = ["labs", "types", "sandbox", "cluster", "roster", "tools"];

/** These change an author's files, and need no build of the course. */
export const editingCommands = ["new", "mutant", "stamp-translation", "figure-heights"];
/** These drive a browser with a checkout's development tools. */
export const checkoutCommands = ["gallery", "scenes", "figure-heights"];
const servingCommands = ["build", "release", "dev"];

/** The course that COURSE_DIR names, and the folder in which it is built. */
export function currentCourse() {
  loadSettings();
  const { COURSE_DIR, COURSE_WORKSPACE, INIT_CWD = "." } = process.env;
  if (!COURSE_DIR) return undefined;
  const folder = path.resolve(INIT_CWD, COURSE_DIR);
  return { folder, workspace: path.resolve(folder, COURSE_WORKSPACE || ".reconcile") };
}

/** Resolves to the command's exit code. A checkout first builds as much of the platform as the command needs. */
export async function runForCourse({ folder, workspace }, command, args = []) {
  checkNode();
  if (servingCommands.includes(command)) await ensureBuilt();
  else await ensureBuilt(editingCommands.includes(command) ? ["tools"] : seedSteps);
  if (!isCheckout && checkoutCommands.includes(command))
    fail(`${command} needs a git checkout of Reconcile, because it drives a browser.`);
  if (!canBuildCourses())
    fail(
      `This copy of Reconcile can serve a course, but not build the one in ${folder}.\nUse the builder image, the npm package or a checkout. See docs/own-course.md.`,
    );
  const all = [toolOf("course"), folder, workspace, command, ...args];
  return finished(startNode(all, { cwd: root, stdio: "inherit" }));
}

/** Builds a course into a new folder that only one server will use, and returns the folder. */
export async function releaseCourse(course) {
  const release = path.join(releasesOf(course.workspace), `release-${Date.now()}`);
  if ((await runForCourse(course, "release", [release])) !== 0)
    fail("The course could not be built (see above). A site that is running stays as it is.");
  return release;
}

function canBuildCourses() {
  try {
    return Boolean(import.meta.resolve("esbuild")) && existsSync(toolOf("course"));
  } catch {
    return false;
  }
}
