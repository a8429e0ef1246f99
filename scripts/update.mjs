/** `npm run update`: builds the checkout's sources beside the running site, then switches to them. */
import { cpSync, existsSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { constants, getPriority, setPriority } from "node:os";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { checkNode, checkSettings, fail, handOverToCourse, root, say } from "./bootstrap.mjs";
import { isRunning, keepOldAssets, offerRelease, register, releasesOf } from "./releases.mjs";

const sources = ["app", "content", "labs", "lib", "prisma", "public", "scripts"];
const outputs = [".next", "public/_reconcile", "lib/db/generated", "build"];

checkNode();
checkSettings();
await handOverToCourse("update.mjs");
if (!isRunning(root, "site"))
  fail("No site is running from this checkout. Run npm start: it builds what has changed.");
if (isRunning(root, "update")) fail("Another update is running. Wait for it to finish.");
register(root, "update");
// Students come first.
setPriority(Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));

const release = mkdtempSync(path.join(releasesOf(root), "release-"));
say("Building the new version. The site keeps running …");
const topFiles = readdirSync(root).filter((name) =>
  /\.(json|m?js|ts)$|^(LICENSE|NOTICE|\.npmrc)$/.test(name),
);
// With the last build's results, so that only what has changed is built.
copy(root, release, [...topFiles, ...sources, "build"]);
const tools = await import(pathToFileURL(path.join(release, "scripts", "bootstrap.mjs")).href);
await tools.ensureInstalled();
if ((await tools.runScript("scripts/build.ts")) !== 0) giveUp("The build failed (see above).");
keepOldAssets(root, release);
if (!(await offerRelease(root, release)))
  giveUp("The new version did not start; the site's log says why.");
say("The new version is running. Cleaning up …");

// The next `npm start` then has nothing to build. The record of finished steps is copied last.
for (const name of outputs.toReversed()) remove(path.join(root, name));
copy(release, root, outputs);
remove(path.join(release, "node_modules"));
for (const name of readdirSync(releasesOf(root)))
  if (name.startsWith("release-") && name !== path.basename(release))
    remove(path.join(releasesOf(root), name));
say("Done.");

function copy(from, to, names) {
  for (const name of names.filter((each) => existsSync(path.join(from, each))))
    cpSync(path.join(from, name), path.join(to, name), { recursive: true, verbatimSymlinks: true });
}

function remove(folder) {
  rmSync(folder, { recursive: true, force: true });
}

function giveUp(reason) {
  remove(release);
  fail(`${reason}\nThe site was not switched.`);
}
