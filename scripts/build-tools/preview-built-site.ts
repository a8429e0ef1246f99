/**
 * The first phase of `npm run dev`. If the built site matches the code, this previews the content on
 * it, as a course does. Next's development server takes several times as long to show a saved
 * lesson, so it starts only when code is edited. dev.mjs reads the exit code.
 */
import path from "node:path";
import { imageFile } from "@/lib/content/mdx/image";
import { watchFolders } from "@/lib/content/files/watch-folders";
import { isUnitTest } from "./project-files";
import { say } from "../bootstrap.mjs";
import { finished, startNode, stopChild } from "../launcher/children.mjs";
import { codeEdited, notBuilt } from "../dev-exit-codes.mjs";
import { isRunning } from "../shared/site/releases";
import { root } from "../launcher/root.mjs";
import { buildOrExit } from "./build-or-exit";
import { locateEsbuild } from "./esbuild-binary";
import { toolFile } from "./project";
import { roomForGarbage } from "./run-node";
import { outdatedSteps } from "./run-steps";
import { stepsFor } from "./steps";
import { WatchedTree } from "./watched-tree";

/** Each poll checks all of the code. Change events trigger a check at once. */
const intervalMs = 5000;

const siteSteps = stepsFor(["site"]);
const sources = [...new Set(siteSteps.flatMap(({ reads }) => reads))];
/** The preview follows a lab's texts and images. An editor's temporary files have other endings. */
const isCode = (file: string) =>
  imageFile.test(file)
    ? !file.startsWith("labs/")
    : /\.([cm]?[jt]sx?|css|json|ya?ml|prisma|sql)$/.test(file) && !isUnitTest(file);
// The step "web" replaces files that a running `npm start` serves.
const needed = isRunning(root, "site") ? stepsFor(["web"]) : siteSteps;
if (outdatedSteps(root, needed).length > 0) {
  say("If you only edit lessons, run npm run build first. Each save then shows much sooner.");
  process.exit(notBuilt);
}
const code = new WatchedTree(root, sources, isCode);
code.refresh();
await buildOrExit(root, stepsFor(["web", "tools"]));

say("Previewing on the built site. Next's development server takes over when you edit code.");
locateEsbuild();
const server = startNode([...roomForGarbage, toolFile("preview-server.mjs")], {
  cwd: root,
  stdio: ["ignore", "inherit", "inherit", "ipc"],
  env: { ...process.env, RECONCILE_ROOT: root },
});
let wasEdited = false;
const folders = sources.map((source) => path.join(root, source));
const stopWatching = watchFolders(folders, intervalMs, () => {
  if (!code.hasChanged()) return;
  wasEdited = true;
  stopWatching();
  say("The code has changed. Starting Next's development server …");
  stopChild(server);
});
const exitCode = await finished(server);
process.exit(wasEdited ? codeEdited : exitCode || 1);
