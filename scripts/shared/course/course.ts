/**
 * `node build/tools/course.mjs <course> <workspace> <command> [arguments]`: runs a command for a
 * course. scripts/shared/course/run.ts starts it.
 */
import { mkdirSync } from "node:fs";
import path from "node:path";
import { isCheckout } from "../../bootstrap.mjs";
import { buildOrExit } from "../../build-tools/build-or-exit";
import { locateEsbuild } from "../../build-tools/esbuild-binary";
import { toolFile } from "../../build-tools/project";
import { finished, startNode } from "../../launcher/children.mjs";
import { checkoutCommands, editingCommands } from "./run";
import { root as platform } from "../../launcher/root.mjs";
import { figuresStep } from "./figures";
import { readTree, writeTree } from "./mirror";
import { preview } from "./preview";
import { seedBuild } from "./seed";
import { writeSite } from "./site";
import { Workspace } from "./workspace";
import { CourseError } from "./course-entry";

const [course = "", folder = "", command = "", ...args] = process.argv.slice(2);
locateEsbuild();
// The site's data must never be in the workspace, which may be deleted at any time.
process.env.RECONCILE_FOLDER ??= platform;
process.env.COURSE_DIR = "";

const workspace = new Workspace(course, folder);
try {
  workspace.update();
  if (!editingCommands.includes(command)) seedBuild(workspace);
} catch (error) {
  if (!(error instanceof CourseError)) throw error;
  console.error(error.message);
  process.exit(2);
}

if (command === "build") await build(path.join(folder, "site"), workspace.hasFigures);
// A checkout may be rebuilt while the site runs, so the site gets its own copy of the server.
else if (command === "release") await build(args[0] ?? "", isCheckout);
else if (command === "dev") process.exit(await preview(workspace));
else if (command === "generate") await editInWorkspace(ownLabs());
// It needs the built-in lessons and texts that the course's folder lacks.
else if (command === "stamp-translation") await editInWorkspace(workspace.own.files);
else process.exit(await run(editingCommands.includes(command) ? course : folder));

async function build(target: string, withServer: boolean): Promise<void> {
  const figures = workspace.hasFigures ? [figuresStep(workspace)] : [];
  await buildOrExit(folder, [...workspace.steps(), ...figures]);
  writeSite(workspace, target, withServer);
}

function ownLabs(): string[] {
  // A folder with only texts belongs to a built-in lab.
  const withCode = workspace.own.files.flatMap(
    (file) => /^labs\/[^/]+(?=\/.*\.ts$)/.exec(file) ?? [],
  );
  return [...new Set(withCode)];
}

/** Runs the command in the workspace, and copies its changes to these files and folders back. */
async function editInWorkspace(names: readonly string[]): Promise<void> {
  const before = readTree(folder, names);
  const code = await run(folder);
  const after = [...readTree(folder, names)];
  writeTree(course, new Map(after.filter(([file, bytes]) => !before.get(file)?.equals(bytes))));
  process.exit(code);
}

function run(root: string): Promise<number> {
  mkdirSync(path.join(root, "labs"), { recursive: true });
  const sources = workspace.hasFigures ? folder : platform;
  const program = checkoutCommands.includes(command)
    ? ["--import", "tsx", path.join(sources, "scripts", "commands", `${command}.ts`)]
    : [toolFile(`${command}.mjs`)];
  const env = { ...process.env, RECONCILE_ROOT: root };
  return finished(startNode([...program, ...args], { cwd: sources, stdio: "inherit", env }));
}
