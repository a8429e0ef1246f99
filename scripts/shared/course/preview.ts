import { once } from "node:events";
import path from "node:path";
import { recordPreviewFailure } from "@/lib/content/files/preview-failures";
import { watchFolders } from "@/lib/content/files/watch-folders";
import { toolFile } from "../../build-tools/project";
import { CommandFailed, roomForGarbage } from "../../build-tools/run-node";
import { outdatedSteps, runSteps } from "../../build-tools/run-steps";
import { startNode, stopSignal } from "../../launcher/children.mjs";
import { CourseError } from "./course-entry";
import { courseParts } from "./mirror";
import { seedBuild } from "./seed";
import type { Workspace } from "./workspace";

const intervalMs = 300;

interface BuildResult {
  readonly failure?: string;
}

/**
 * Serves a course and follows the author's edits until the server exits. Resolves to the exit code.
 * @param mistake what has kept the course out of the workspace
 */
export async function preview(
  workspace: Workspace,
  onlyContent: boolean,
  mistake?: CourseError,
): Promise<number> {
  let buildFailure = (await build(workspace))?.failure;
  // An earlier preview may have left this, while the course had figures.
  recordPreviewFailure(workspace.folder, "labs", "");
  // Figures are React code, which only Next's development server can reload.
  const program = workspace.hasFigures
    ? ["scripts/reconcile.mjs", "dev", ...(onlyContent ? ["--content"] : [])]
    : [...roomForGarbage, toolFile("preview-server.mjs")];
  const server = startNode(program, {
    cwd: workspace.folder,
    stdio: ["ignore", "inherit", "inherit", "ipc"],
    env: {
      ...process.env,
      RECONCILE_ROOT: workspace.folder,
      ...(!workspace.hasFigures && { NODE_ENV: "production" }),
    },
  });
  let shownFailure: string | undefined;
  function notifyServer(failure: string | undefined): void {
    shownFailure = failure;
    recordPreviewFailure(workspace.folder, "course", failure ?? "");
    server.send("refresh", () => undefined);
  }
  notifyServer(mistake ? reportError(mistake) : buildFailure);

  let isBusy = false;
  async function rebuildAfterEdits(): Promise<void> {
    if (isBusy) return;
    isBusy = true;
    try {
      while (workspace.update()) {
        // The server compiles texts and scenes by itself, so they need not wait for the build.
        notifyServer(buildFailure);
        const built = await build(workspace);
        if (built || buildFailure) notifyServer((buildFailure = built?.failure));
      }
    } catch (error) {
      // A file that cannot be read fails at every poll.
      if (messageOf(error) !== shownFailure) notifyServer(reportError(error));
    }
    isBusy = false;
  }
  const folders = courseParts.map((part) => path.join(workspace.course, part));
  const stop = watchFolders(folders, intervalMs, () => void rebuildAfterEdits());
  await once(server, "exit");
  stop();
  return stopSignal() ? 0 : (server.exitCode ?? 1);
}

/** Builds the course's labs and its cluster. Undefined if they were up to date. */
async function build(workspace: Workspace): Promise<BuildResult | undefined> {
  // The development server has its own watcher for labs.
  if (workspace.hasFigures) return undefined;
  try {
    seedBuild(workspace);
    // The server checks and compiles a lesson when it is opened. A lab's tests may be unfinished.
    const steps = workspace.steps().filter(({ name }) => !["lessons", "lab-tests"].includes(name));
    const due = outdatedSteps(workspace.folder, steps);
    if (due.length === 0) return undefined;
    await runSteps(workspace.folder, due, { atOnce: 1, ended: () => {} });
    return {};
  } catch (error) {
    return { failure: reportError(error) };
  }
}

/** Prints an error, and returns its text. */
function reportError(error: unknown): string {
  console.error(messageOf(error));
  return messageOf(error);
}

function messageOf(error: unknown): string {
  if (error instanceof CommandFailed) return error.output;
  return error instanceof CourseError ? error.message : String(error);
}
