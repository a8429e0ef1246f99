import { once } from "node:events";
import type { ChildProcess } from "node:child_process";
import { locateEsbuild } from "../../build-tools/esbuild-binary";
import { toolFile } from "../../build-tools/project";
import { roomForGarbage } from "../../build-tools/run-node";
import { outdatedSteps } from "../../build-tools/run-steps";
import { devSteps, stepsFor } from "../../build-tools/steps";
import { startNode, stopSignal } from "../../launcher/children.mjs";
import { fail, say } from "../../launcher/output.mjs";
import { root } from "../../launcher/root.mjs";
import { currentCourse } from "../../shared/course/current";
import { runForCourse } from "../../shared/course/run";
import { buildPlatform } from "../../shared/site/build";
import { isRunning } from "../../shared/site/releases";

export default async function main({ content = false }): Promise<never> {
  const course = currentCourse();
  if (course) process.exit(await runForCourse(course, { kind: "preview", content }));
  const server = await (content ? previewContent() : startNext());
  await once(server, "exit");
  // Ctrl+C is the normal way to stop a server.
  process.exit(stopSignal() ? 0 : (server.exitCode ?? 1));
}

async function startNext(): Promise<ChildProcess> {
  await buildPlatform(devSteps);
  say("If you only edit texts, npm run dev -- --content shows each save sooner.");
  // The watcher ends with this process.
  startNode(["--import", "tsx", "scripts/build-tools/watch-labs.ts"], { stdio: "inherit" });
  const { HOST, PORT } = process.env;
  const address = ["-p", PORT || "3000", ...(HOST ? ["--hostname", HOST] : [])];
  return startNode(["node_modules/next/dist/bin/next", "dev", ...address], {
    stdio: "inherit",
    env: { ...process.env, NEXT_TELEMETRY_DISABLED: "1" },
  });
}

/** Serves the built site with the content's files, as a course's preview does. */
async function previewContent(): Promise<ChildProcess> {
  if (isRunning(root, "site") && outdatedSteps(root, stepsFor(["web"])).length > 0) {
    fail(
      "The code has changed, and building it would disturb the site that runs from here.\nStop that site, or leave out --content.",
    );
  }
  await buildPlatform([...devSteps, "web", "tools"]);
  say("Edits to texts will show. To follow edits to code, leave out --content.");
  locateEsbuild();
  return startNode([...roomForGarbage, toolFile("preview-server.mjs")], {
    stdio: ["ignore", "inherit", "inherit", "ipc"],
    env: { ...process.env, RECONCILE_ROOT: root, NODE_ENV: "production" },
  });
}
