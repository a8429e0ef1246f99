/** Installs a checkout's dependencies. It runs before any package exists, so it imports none. */
import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { finished, startNpm } from "./children.mjs";
import { withHeartbeat } from "./heartbeat.mjs";
import { fail, say } from "./output.mjs";
import { root } from "./root.mjs";

/**
 * The build tools are development dependencies, which NODE_ENV=production or omit=dev would leave out.
 * The npm that started us passes its own options on, as in `npm pack --dry-run` or `npm install --global`.
 * No package needs its install script, and Prisma's would download an engine that we don't use.
 */
const options = [
  "--ignore-scripts",
  "--include=dev",
  "--include=optional",
  "--include=peer",
  "--no-legacy-peer-deps",
  "--no-dry-run",
  "--no-global",
  "--loglevel=error",
];

/** npm writes this list of the installed packages at the end of every installation. */
export const installedList = ".package-lock.json";

const readPackages = (file) => JSON.parse(readFileSync(path.join(root, file), "utf8")).packages;
const isPresent = (folder) => existsSync(path.join(root, folder, "package.json"));

/** Whether the packages of the lock file are installed, by the launcher or by hand. */
export function isInstalled() {
  try {
    const installed = readPackages(path.join("node_modules", installedList));
    const { "": _project, ...locked } = readPackages("package-lock.json");
    const isComplete = Object.entries(locked).every(([folder, { version, optional }]) =>
      isPresent(folder) ? installed[folder]?.version === version : optional,
    );
    return isComplete && missingBinaries().length === 0;
  } catch {
    // A list is missing or damaged. `npm ci` either repairs that or explains it.
    return false;
  }
}

export async function ensureInstalled() {
  if (isInstalled()) return;
  say("Installing dependencies (a minute or two the first time) …");
  const npm = startNpm(["ci", ...options], { cwd: root, stdio: ["ignore", "ignore", "inherit"] });
  const exitCode = await withHeartbeat("installing", finished(npm));
  if (exitCode !== 0) {
    fail(
      "npm failed (see above). Is the package registry reachable? Run the command again once it is.",
    );
  }
  const missing = missingBinaries();
  if (missing.length > 0) {
    fail(
      `npm could not install these packages, which this system needs: ${missing.join(", ")}\nTo see why, run: npm cache add ${missing[0]}\nRun the command again once that works.`,
    );
  }
}

/**
 * The names of this system's native packages that npm has left out. A package such as esbuild lists
 * them as optional, one for each system, so npm reports success even if their download failed.
 */
function missingBinaries() {
  const packages = readPackages("package-lock.json");
  const fits = (folder) =>
    packages[folder]?.os?.includes(process.platform) &&
    packages[folder].cpu?.includes(process.arch);
  return Object.entries(packages).flatMap(([parent, { optional, optionalDependencies = {} }]) => {
    if (optional || !isPresent(parent)) return [];
    const foldersOf = (name) => [`${parent}/node_modules/${name}`, `node_modules/${name}`];
    const names = Object.keys(optionalDependencies).filter((name) => foldersOf(name).some(fits));
    // On Linux there is one for each C library, and npm may install only the right one.
    return names.flatMap(foldersOf).some(isPresent) ? [] : names;
  });
}
