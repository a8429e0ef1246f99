/** The program that works on a course. run.ts starts its bundle, with the course and the task as JSON. */
import { mkdirSync } from "node:fs";
import path from "node:path";
import { buildOrExit } from "../../build-tools/build-or-exit";
import { locateEsbuild } from "../../build-tools/esbuild-binary";
import { toolFile } from "../../build-tools/project";
import { finished, startNode } from "../../launcher/children.mjs";
import type { Course } from "./current";
import { needsBuild, type Task } from "./run";
import { isCheckout, root as platform } from "../../launcher/root.mjs";
import { figuresStep } from "./figures";
import { readTree, writeTree } from "./mirror";
import { preview } from "./preview";
import { seedBuild } from "./seed";
import { writeSite } from "./site";
import { Workspace } from "./workspace";
import { CourseError } from "./course-entry";

const given = JSON.parse(process.argv[2]!) as { course: Course; task: Task };
const { folder: course, workspace: folder } = given.course;
const { task } = given;
locateEsbuild();
// The site's data must never be in the workspace, which may be deleted at any time.
process.env.RECONCILE_FOLDER ??= platform;
process.env.COURSE_DIR = "";

const workspace = new Workspace(course, folder);
try {
  workspace.update();
  if (needsBuild(task)) seedBuild(workspace);
} catch (error) {
  if (!(error instanceof CourseError)) throw error;
  console.error(error.message);
  process.exit(2);
}

if (task.kind === "command") process.exit(await runCommand(task));
else if (task.kind === "preview") process.exit(await preview(workspace, task.content));
// A checkout may be rebuilt while the site runs, so the site gets its own copy of the server.
else if (task.kind === "release") await build(task.target, isCheckout);
else await build(path.join(folder, "site"), workspace.hasFigures);

async function build(target: string, withServer: boolean): Promise<void> {
  const figures = workspace.hasFigures ? [figuresStep(workspace)] : [];
  await buildOrExit(folder, [...workspace.steps(), ...figures]);
  writeSite(workspace, target, withServer);
}

/** The author's files, and the folders of their labs. A folder with only texts belongs to a built-in lab. */
function ownNames(): string[] {
  const { files } = workspace.own;
  const labs = files.flatMap((file) => /^labs\/[^/]+(?=\/.*\.m?[jt]s$)/.exec(file) ?? []);
  return [...new Set([...files, ...labs])];
}

/** Starts the command line again, on the workspace or the course's folder. */
async function runCommand({ use, checkout, args }: Task & { kind: "command" }): Promise<number> {
  const root = use === "edit-own" ? course : folder;
  const saved = use === "edit-built" || use === "edit-combined" ? ownNames() : [];
  const before = readTree(folder, saved);
  mkdirSync(path.join(root, "labs"), { recursive: true });
  const sources = workspace.hasFigures ? folder : platform;
  const program = checkout ? path.join(sources, "scripts", "reconcile.mjs") : toolFile("main.mjs");
  const env = { ...process.env, RECONCILE_ROOT: root, RECONCILE_IN_COURSE: "1" };
  const code = await finished(
    startNode([program, ...args], { cwd: sources, stdio: "inherit", env }),
  );
  const after = [...readTree(folder, saved)];
  writeTree(course, new Map(after.filter(([file, bytes]) => !before.get(file)?.equals(bytes))));
  return code;
}
