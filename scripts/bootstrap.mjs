/**
 * What every command of a fresh clone needs before any dependency is there: the right Node, and the dependencies.
 * Plain JavaScript without imports from packages, since it runs before they exist.
 */
import { createHash } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import util from "node:util";
import { finished, startNode } from "./children.mjs";
import { install } from "./install.mjs";
import { root } from "./root.mjs";

export { root };

/** Whether this is a checkout. Else it comes built, as a package or in a container. */
export const isCheckout = existsSync(path.join(root, "scripts", "build.ts"));

/** Ends the process with a message for a person: what happened and what to do. */
export function fail(message) {
  console.error(`\n  ✗ ${message.replaceAll("\n", "\n    ")}\n`);
  process.exit(1);
}

/** A line of progress, on standard error so that a command's own output stays clean. */
export function say(message) {
  console.error(`  ${message}`);
}

/** Reads the settings in `.env`. Variables that are already set win. */
export function loadSettings() {
  const file = path.join(process.env.RECONCILE_FOLDER ?? root, ".env");
  if (!existsSync(file)) return;
  const bytes = readFileSync(file);
  // Windows tools write UTF-16 or a byte order mark.
  const encoding = { 0xff: "utf-16le", 0xfe: "utf-16be" }[bytes[0]] ?? "utf-8";
  const lines = new TextDecoder(encoding).decode(bytes).split(/\r\n?|\n/);
  const text = lines.map((line) => line.trim()).join("\n");
  for (const [name, value] of Object.entries(util.parseEnv(text))) process.env[name] ??= value;
}

export function checkNode() {
  const [major, minor] = process.versions.node.split(".").map(Number);
  const ok = (major === 20 && minor >= 19) || (major === 22 && minor >= 12) || major >= 24;
  if (!ok)
    fail(
      `Reconcile needs Node 20.19 or newer (20, 22.12 or 24); this is ${process.versions.node}.\nInstall a newer Node and run the command again.`,
    );
}

const mark = path.join(root, "node_modules", ".reconcile-lock");
const lockDigest = () =>
  createHash("sha256")
    .update(readFileSync(path.join(root, "package-lock.json")))
    .digest("hex");

/** Whether {@link ensureInstalled} has nothing to do. */
export function isInstalled() {
  return existsSync(mark) && readFileSync(mark, "utf8") === lockDigest();
}

/** Installs the dependencies when they are missing or the lock file has changed since they were installed. */
export async function ensureInstalled() {
  if (isInstalled()) return;
  const lock = lockDigest();
  say("Installing dependencies (up to a minute the first time) …");
  if (!(await install(root)))
    fail(
      "npm ci failed (see above). Is the package registry reachable? Run the command again once it is.",
    );
  writeFileSync(mark, lock);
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

/** If COURSE_DIR names a course, runs `scripts/<script>` for that course and exits with it. Otherwise does nothing. */
export async function handOverToCourse(script, args = []) {
  loadSettings();
  if (!process.env.COURSE_DIR) return;
  const course = path.resolve(process.env.INIT_CWD ?? ".", process.env.COURSE_DIR);
  if (!isCheckout)
    fail(
      `Building the course in ${course} needs a git checkout of Reconcile, and this is a prebuilt copy.\nSee docs/own-course.md in the checkout.`,
    );
  checkNode();
  await ensureInstalled();
  const child = startNode(
    ["--import", "tsx", path.join(root, "scripts", "course.ts"), course, script, ...args],
    { cwd: root, stdio: "inherit" },
  );
  process.exit((await new Promise((resolve) => child.once("exit", resolve))) ?? 1);
}

/** Loads a file that the build put beside the server, in whose folder it finds the packages that it needs. */
export async function runBuilt(file) {
  const folder = path.join(root, ".next", "standalone");
  if (!existsSync(path.join(folder, file)))
    fail(`The site has not been built: ${path.join(folder, file)} is missing.`);
  process.env.RECONCILE_ROOT ??= root;
  process.env.INIT_CWD ??= process.cwd();
  process.chdir(folder);
  await import(pathToFileURL(path.join(folder, file)).href);
}

/** Runs one of the commands `scripts/<name>.ts`: from its source in a checkout, else as it was built. */
export async function runCommand(name, args) {
  checkNode();
  loadSettings();
  if (isCheckout) {
    await ensureInstalled();
    process.exit(await runScript(`scripts/${name}.ts`, args));
  }
  process.argv.splice(2, Infinity, ...args);
  await runBuilt(`${name}.mjs`);
}
