/** The program that works on a course. run.ts starts its bundle, with the course and the task as JSON. */
import { mkdirSync } from "node:fs";
import path from "node:path";
import { readRefusals } from "@/lib/lab-folder/refusals";
import { runOrExit } from "../../build-tools/build-or-exit";
import { locateEsbuild } from "../../build-tools/esbuild-binary";
import { toolFile } from "../../build-tools/project";
import { outdatedSteps } from "../../build-tools/run-steps";
import { finished, startNode } from "../../launcher/children.mjs";
import { say } from "../../launcher/output.mjs";
import { tryLabs } from "../site/refused-labs";
import type { Course } from "./current";
import { needsBuild, type Task } from "./run";
import { root as platform } from "../../launcher/root.mjs";
import { figuresStep } from "./figures";
import { copyWithoutDrafts, describeDrafts, findDrafts } from "./find-drafts";
import { readTree, writeTree } from "./mirror";
import { preview } from "./preview";
import { seedBuild } from "./seed";
import { writeSite } from "./site";
import { Workspace } from "./workspace";
import { CourseError } from "./course-entry";

const input = JSON.parse(process.argv[2]!) as { course: Course; task: Task };
const { folder: courseFolder, workspace: home } = input.course;
const { task } = input;
locateEsbuild();
process.env.COURSE_DIR = "";

const isForReaders = task.kind === "command" ? task.use === "published" : task.kind !== "preview";
const drafts = isForReaders ? findDrafts(courseFolder) : [];
if (drafts.length > 0) say(describeDrafts(drafts));
let mistake: CourseError | undefined;
let workspace = openWorkspace();
if (task.refusalsFolder && workspace.own.labs.length > 0) {
  await tryLabs(
    [toolFile("try-labs.mjs")],
    workspace.folder,
    task.refusalsFolder,
    workspace.own.labs,
  );
  if (workspace.own.labs.some((id) => id in readRefusals(task.refusalsFolder)))
    workspace = openWorkspace();
}
const workspaceFolder = workspace.folder;

if (task.kind === "command") process.exit(await runCommand(task));
else if (task.kind === "preview") process.exit(await preview(workspace, task.content, mistake));
else if (task.kind === "release") await build(task.target, true);
else await build(path.join(home, "site"), workspace.hasFigures);

/** Combines the course with the platform. Exits if they do not fit together. */
function openWorkspace(): Workspace {
  const refusals = readRefusals(task.refusalsFolder);
  const folder = drafts.length + Object.keys(refusals).length > 0 ? copyWithoutDrafts(home) : home;
  const opened = new Workspace(courseFolder, folder, { keepsDrafts: !isForReaders, refusals });
  try {
    // The author's editor reads its settings from there.
    if (folder !== home) new Workspace(courseFolder, home).update();
    if (task.kind === "preview") mistake = opened.updateOrUseEmptyCourse();
    else opened.update();
    if (needsBuild(task)) seedBuild(opened);
  } catch (error) {
    if (!(error instanceof CourseError)) throw error;
    console.error(error.message);
    process.exit(2);
  }
  return opened;
}

/** Builds the course in the workspace, and writes the site to `target`. */
async function build(target: string, withServer: boolean): Promise<void> {
  const figures = workspace.hasFigures ? [figuresStep(workspace)] : [];
  const due = outdatedSteps(workspaceFolder, [...workspace.steps(), ...figures]);
  await runOrExit(workspaceFolder, due);
  writeSite({ folder: workspaceFolder, hasOwnServer: workspace.hasFigures }, target, withServer);
}

/** The author's files, and the folders of their labs. A folder with only texts belongs to a built-in lab. */
function listOwnPaths(): string[] {
  const { files } = workspace.own;
  const labs = files.flatMap((file) => /^labs\/[^/]+(?=\/.*\.m?[jt]s$)/.exec(file) ?? []);
  return [...new Set([...files, ...labs])];
}

/**
 * Starts the command line again, in the folder that `use` selects (see `CourseUse` in current.ts).
 * With "edit-own", that is the course's folder, and otherwise the workspace. With "edit-built" and
 * "edit-combined", the author's files that the command has changed are then copied back to the
 * course.
 */
async function runCommand({ use, checkout, args }: Task & { kind: "command" }): Promise<number> {
  const root = use === "edit-own" ? courseFolder : workspaceFolder;
  const pathsToCopyBack = use === "edit-built" || use === "edit-combined" ? listOwnPaths() : [];
  const before = readTree(workspaceFolder, pathsToCopyBack);
  mkdirSync(path.join(root, "labs"), { recursive: true });
  // A workspace with figures has its own copy of the platform's sources.
  const platformFolder = workspace.hasFigures ? workspaceFolder : platform;
  const program = checkout
    ? path.join(platformFolder, "scripts", "reconcile.mjs")
    : toolFile("main.mjs");
  const env = { ...process.env, RECONCILE_ROOT: root, RECONCILE_IN_COURSE: "1" };
  const exitCode = await finished(
    startNode([program, ...args], { cwd: platformFolder, stdio: "inherit", env }),
  );
  const after = [...readTree(workspaceFolder, pathsToCopyBack)];
  writeTree(
    courseFolder,
    new Map(after.filter(([file, bytes]) => !before.get(file)?.equals(bytes))),
  );
  return exitCode;
}
