/** Rebuilds the labs' bundles when a lab, the harness or the kernel changes; the open page shows the new lab (see lib/content/files/watch.ts). */
import { fork, type ChildProcess } from "node:child_process";
import path from "node:path";
import { watchFolders } from "@/lib/content/files/watch-folders";
import { root } from "../launcher/root.mjs";
import { WatchedTree } from "./watched-tree";

/** Each poll checks thousands of files. Change events trigger a check at once. */
const intervalMs = 2000;
const platformFolders = ["lib/sim", "lib/contract", "lib/grader"];
const isSource = (file: string) => /\.(ts|yaml)$/.test(file) && !file.includes(".test.");
/** A Vitest lab is also built from its tests, their helpers and data, and its README's title. */
const isLabSource = (file: string) => /\.([cm]?[jt]s|json|yaml)$|README[.\w]*\.md$/.test(file);
const labs = new WatchedTree(root, ["labs"], isLabSource);
const platform = new WatchedTree(root, platformFolders, isSource);

let isRebuilding = false;
let hasPendingChanges = false;
let builder = startBuilder();

for (const tree of [labs, platform]) tree.refresh();
const folders = ["labs", ...platformFolders].map((folder) => path.join(root, folder));
watchFolders(folders, intervalMs, () => {
  const [inLabs, inPlatform] = [labs, platform].map((tree) => tree.hasChanged());
  if (inPlatform) replaceBuilder();
  if (inLabs || inPlatform) rebuild();
});

/**
 * Runs one rebuild at a time. Changes during a rebuild cause one more. The next builder is started
 * early, so that it loads while idle.
 */
function rebuild(): void {
  if (isRebuilding) {
    hasPendingChanges = true;
    return;
  }
  isRebuilding = true;
  builder.once("exit", () => {
    isRebuilding = false;
    builder = startBuilder();
    if (hasPendingChanges) {
      hasPendingChanges = false;
      rebuild();
    }
  });
  builder.send("build");
}

/** Replaces the waiting builder, which has loaded code that has changed since. */
function replaceBuilder(): void {
  if (isRebuilding) return;
  builder.kill();
  builder = startBuilder();
}

function startBuilder(): ChildProcess {
  return fork(path.join(import.meta.dirname, "rebuild-labs.ts"), {
    cwd: root,
    execArgv: ["--import", "tsx"],
  });
}
