import { once } from "node:events";
import type { ChildProcess } from "node:child_process";
import { recordPreviewFailure } from "@/lib/content/files/preview-failures";
import { locateEsbuild } from "../../build-tools/esbuild-binary";
import { toolFile } from "../../build-tools/project";
import { roomForGarbage } from "../../build-tools/run-node";
import { devSteps } from "../../build-tools/steps";
import { startNode, stopSignal } from "../../launcher/children.mjs";
import { say } from "../../launcher/output.mjs";
import { root } from "../../launcher/root.mjs";
import { currentCourse } from "../../shared/course/current";
import { runForCourse } from "../../shared/course/run";
import { separateData } from "../../shared/settings/preview-data";
import { buildPlatform } from "../../shared/site/build";
import { chooseAddress } from "./address";

interface Options {
  readonly content?: boolean;
  readonly port?: string;
  readonly host: string;
}

export default async function main({ content = false, port, host }: Options): Promise<never> {
  const course = currentCourse();
  await chooseAddress(host, port);
  separateData();
  if (course) process.exit(await runForCourse(course, { kind: "preview", content }));

  const server = await (content ? previewContent() : startNext());
  followLabs();
  await once(server, "exit");
  // Ctrl+C is the normal way to stop a server.
  process.exit(stopSignal() ? 0 : (server.exitCode ?? 1));
}

/** Starts the watcher that rebuilds a lab after an edit. It ends with this process. */
function followLabs(): void {
  // The build has just succeeded, so a recorded failure is an earlier preview's.
  recordPreviewFailure(root, "labs", "");
  startNode(["--import", "tsx", "scripts/build-tools/watch-labs.ts"], { stdio: "inherit" });
}

async function startNext(): Promise<ChildProcess> {
  await buildPlatform(devSteps);
  say("If you only edit texts, npm run dev -- --content shows each save sooner.");
  const { HOST = "", PORT = "" } = process.env;
  const address = ["-p", PORT, "--hostname", HOST];
  return startNode(["node_modules/next/dist/bin/next", "dev", ...address], {
    stdio: "inherit",
    env: { ...process.env, NEXT_TELEMETRY_DISABLED: "1" },
  });
}

/** Serves the built site with the content's files, as a course's preview does. */
async function previewContent(): Promise<ChildProcess> {
  await buildPlatform([...devSteps, "web", "tools"]);
  say("Edits to texts and labs will show. To follow figures and other code, leave out --content.");
  locateEsbuild();
  return startNode([...roomForGarbage, toolFile("preview-server.mjs")], {
    stdio: ["ignore", "inherit", "inherit", "ipc"],
    env: { ...process.env, RECONCILE_ROOT: root, NODE_ENV: "production" },
  });
}
