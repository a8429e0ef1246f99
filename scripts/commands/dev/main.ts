/** `npm run dev`: the site for authors; edits to lessons, labs and components show in the open page. */
import path from "node:path";
import { checkNode, checkSettings, ensureInstalled, fail, root, runScript } from "../../bootstrap.mjs";
import { finished, moveToBackground, startNode, stopSignal } from "../../launcher/children.mjs";
import { currentCourse, runForCourse } from "../../shared/course/run";
import { codeEdited, notBuilt } from "../../dev-exit-codes.mjs";

checkNode();
checkSettings();
const course = currentCourse();
if (course) process.exit(await runForCourse(course, "dev"));
await ensureInstalled();
if ((await runScript("scripts/build.ts", ["--dev"])) !== 0) fail("The build failed (see above).");

const preview = startTool("preview-built-site.ts");
const previewEnded = finished(preview);
// Ctrl+C is the normal way to stop a server, so it is not reported as an interrupted task.
moveToBackground(preview);
const previewEnd = await previewEnded;
if (stopSignal()) process.exit(0);
// If that edit broke a lab, the watcher builds it again after the next one.
if (previewEnd === codeEdited) await runScript("scripts/build.ts", ["--dev"]);
else if (previewEnd !== notBuilt) process.exit(previewEnd);

startTool("watch-labs.ts");
const next = startNode(
  [
    path.join(root, "node_modules", "next", "dist", "bin", "next"),
    "dev",
    "-p",
    process.env.PORT || "3000",
    ...(process.env.HOST ? ["--hostname", process.env.HOST] : []),
  ],
  {
    cwd: root,
    stdio: "inherit",
    env: { ...process.env, NEXT_TELEMETRY_DISABLED: "1" },
  },
);
// The watcher ends with this process.
next.on("exit", (code) => process.exit(stopSignal() ? 0 : (code ?? 1)));

function startTool(name) {
  const script = path.join(root, "scripts", "build-tools", name);
  return startNode(["--import", "tsx", script], { cwd: root, stdio: "inherit" });
}
