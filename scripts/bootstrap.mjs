/**
 * What every command of a fresh clone needs before any dependency is there: the right Node, and the dependencies.
 * Plain JavaScript without imports from packages, since it runs before they exist.
 */
import { createHash } from "node:crypto";
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { finished, startNode } from "./launcher/children.mjs";
import { withHeartbeat } from "./launcher/heartbeat.mjs";
import { install, installRest, missingBinaries } from "./launcher/install.mjs";
import { isRunning, register, unregister } from "./shared/site/releases";
import { root } from "./launcher/root.mjs";
import { describe, readSettings } from "./shared/settings/settings";

export { root };

/** Whether this is a checkout. Else it comes built, as a package or in a container. */
export const isCheckout = existsSync(path.join(root, "scripts", "build.ts"));

/** How to start the site here. `--no-install`, because the name `reconcile` on the npm registry belongs to somebody else. */
export const startCommand = isCheckout ? "npm start" : "npx --no-install reconcile";

/** Ends the process with a message for a person: what happened and what to do. */
export function fail(message) {
  console.error(`\n  ✗ ${message.replaceAll("\n", "\n    ")}\n`);
  process.exit(1);
}

/** A line of progress, on standard error so that a command's own output stays clean. */
export function say(message) {
  console.error(`  ${message}`);
}

let settingProblems;

/** Reads the settings in `.env`, once. Variables that are already set win. Returns what is wrong with them. */
export function loadSettings() {
  if (settingProblems) return settingProblems;
  const { values, problems } = readSettings(process.env.RECONCILE_FOLDER ?? root, process.env);
  for (const [name, value] of Object.entries(values)) process.env[name] ??= value;
  return (settingProblems = problems);
}

/**
 * Loads the settings and prints what is wrong with them. Exits if a security setting is in doubt.
 * @param {(setting: string) => boolean} [matters] which settings this command depends on
 */
export function checkSettings(matters = () => true) {
  const problems = loadSettings();
  const fatal = problems.filter(({ fatal, setting }) => fatal && (!setting || matters(setting)));
  // The process that started this one has already printed the warnings.
  if (!process.env.RECONCILE_SETTINGS_CHECKED)
    for (const problem of problems) if (!fatal.includes(problem)) say(`! ${describe(problem)}`);
  process.env.RECONCILE_SETTINGS_CHECKED = "1";
  if (fatal.length > 0)
    fail(
      `Reconcile stopped, because a security setting is in doubt.\n${fatal.map(describe).join("\n")}`,
    );
}

export function checkNode() {
  const [major, minor] = process.versions.node.split(".").map(Number);
  const ok = (major === 20 && minor >= 19) || (major === 22 && minor >= 12) || major >= 24;
  if (!ok)
    fail(
      `Reconcile needs Node 20.19, 22.12, 24 or newer; this is ${process.versions.node}.\nInstall Node 24 or 26 and run the command again.`,
    );
}

const mark = path.join(root, "node_modules", ".reconcile-lock");
const lockDigest = () =>
  createHash("sha256")
    .update(readFileSync(path.join(root, "package-lock.json")))
    .digest("hex");

const readMark = () => (existsSync(mark) ? readFileSync(mark, "utf8") : undefined);
const partialMark = (lock) => `${lock} partial`;

/** Whether {@link ensureInstalled} has nothing to do. */
export function isInstalled() {
  return existsSync(mark) && readMark() === lockDigest();
}

/**
 * Installs the dependencies when they are missing or the lock file has changed since they were installed.
 * @param {{ onlyFirst?: boolean }} [options] whether those in first-packages.mjs are enough
 */
export async function ensureInstalled({ onlyFirst = false } = {}) {
  const isInstalling = () => isRunning(root, "site") && isRunning(root, "install");
  if (isInstalling()) say("Waiting for the running site to install its remaining packages …");
  while (isInstalling()) await setTimeout(250);
  if (isInstalled()) return;
  const lock = lockDigest();
  if (readMark() === partialMark(lock)) return onlyFirst ? undefined : completeInstall(lock);
  say("Installing dependencies (a minute or two the first time) …");
  if (!(await withHeartbeat("installing", install(root, onlyFirst)))) failToInstall();
  checkBinaries();
  writeFileSync(mark, onlyFirst ? partialMark(lock) : lock);
}

async function completeInstall(lock) {
  register(root, "install");
  say("Installing the remaining packages, such as the test tools …");
  // If npm is killed, it may leave half a package. The next command then installs from scratch.
  rmSync(mark);
  const succeeded = await withHeartbeat("installing", installRest(root));
  writeFileSync(mark, partialMark(lock));
  if (!succeeded) failToInstall();
  checkBinaries();
  writeFileSync(mark, lock);
  unregister(root, "install");
}

function failToInstall() {
  fail(
    "npm failed (see above). Is the package registry reachable? Run the command again once it is.",
  );
}

function checkBinaries() {
  const missing = missingBinaries(root);
  if (missing.length > 0)
    fail(
      `npm could not install these packages, which this system needs: ${missing.join(", ")}\nTo see why, run: npm cache add ${missing[0]}\nRun the command again once that works.`,
    );
}

/** Runs one of the project's TypeScript scripts with this Node and resolves to its exit code. */
export function runScript(script, args = []) {
  return finished(
    startNode(["--import", "tsx", path.join(root, script), ...args], {
      cwd: root,
      stdio: "inherit",
    }),
  );
}

/** A package and the builder image have nothing to install or build. */
export const comesBuilt = !isCheckout || existsSync(path.join(root, ".prebuilt"));

/** Installs and builds a checkout, as far as its sources have changed. */
export async function ensureBuilt(steps = ["--if-changed"]) {
  if (comesBuilt) return;
  await ensureInstalled();
  if ((await runScript("scripts/build.ts", steps)) !== 0) fail("The build failed (see above).");
}

/** The bundle of a command for authors (scripts/build-tools/tools.ts). */
export const toolOf = (name) => path.join(root, "build", "tools", `${name}.mjs`);

/** Loads a file that the build put beside the server, in whose folder it finds the packages that it needs. */
export async function runBuilt(file) {
  // A course with figures has a server of its own.
  const own = path.join(process.env.RECONCILE_ROOT ?? root, ".next", "standalone");
  const folder = existsSync(own) ? own : path.join(root, ".next", "standalone");
  if (!existsSync(path.join(folder, file)))
    fail(`The site has not been built: ${path.join(folder, file)} is missing.`);
  process.env.RECONCILE_ROOT ??= root;
  process.env.INIT_CWD ??= process.cwd();
  process.chdir(folder);
  return import(pathToFileURL(path.join(folder, file)).href);
}

/** A command's source file, relative to scripts/. */
export const scriptOf = (name) =>
  ({ build: "build.ts", validate: "dev-tools/validate.ts" })[name] ?? `commands/${name}.ts`;

/** Playing a mission loads the whole cluster, which is seconds faster from a bundle. The check of a lab gains nothing from one. */
function playsOnlyMissions(name, args) {
  const isLab = (id) => id === "--labs" || existsSync(path.join(root, "labs", id, "lab.ts"));
  return name === "mission" || (name === "check" && args.length > 0 && !args.some(isLab));
}

/** Runs a command from its source in a checkout, and otherwise from its bundle. */
export async function runCommand(name, args) {
  checkNode();
  const isForHost = name === "admin" || name === "data";
  // A doubt about sign-up must not cost a night's backup, but these two must not open the wrong database.
  if (isForHost)
    checkSettings((setting) => /^(DATA_DIR|DATABASE_URL|(NEXTAUTH|GRADE)_SECRET)$/.test(setting));
  // Tests must not see the settings of a site that runs from this checkout.
  else if (name !== "validate") loadSettings();
  if (isCheckout) {
    // A backup must not need the registry, if the first start could not install the test tools.
    await ensureInstalled({ onlyFirst: isForHost });
    const script = `scripts/${scriptOf(name)}`;
    const bundled = ["scripts/build-tools/run-bundled.mjs", script, ...args];
    process.exit(
      await (name === "run" || name === "scenes" || playsOnlyMissions(name, args)
        ? finished(startNode(bundled, { cwd: root, stdio: "inherit" }))
        : runScript(script, args)),
    );
  }
  process.argv.splice(2, Infinity, ...args);
  const isTool = ["new", "override", "import"].includes(name);
  await (isTool ? import(pathToFileURL(toolOf(name)).href) : runBuilt(`${name}.mjs`));
}
