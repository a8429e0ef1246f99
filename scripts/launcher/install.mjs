/** Installs a checkout's dependencies. It runs before any package exists, so it imports none. */
import { createHash } from "node:crypto";
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import path from "node:path";
import { text } from "node:stream/consumers";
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
  "--no-dry-run",
  "--no-global",
  "--loglevel=error",
];

const mark = path.join(root, "node_modules", ".reconcile-lock");
const lockDigest = () =>
  createHash("sha256")
    .update(readFileSync(path.join(root, "package-lock.json")))
    .digest("hex");

/** Whether the installed packages are those of the lock file. */
export function isInstalled() {
  return existsSync(mark) && readFileSync(mark, "utf8") === lockDigest();
}

export async function ensureInstalled() {
  if (isInstalled()) return;
  const lock = lockDigest();
  say("Installing dependencies (a minute or two the first time) …");
  if (!(await withHeartbeat("installing", install())))
    fail(
      "npm failed (see above). Is the package registry reachable? Run the command again once it is.",
    );
  const missing = missingBinaries();
  if (missing.length > 0)
    fail(
      `npm could not install these packages, which this system needs: ${missing.join(", ")}\nTo see why, run: npm cache add ${missing[0]}\nRun the command again once that works.`,
    );
  writeFileSync(mark, lock);
}

async function install() {
  if ((await installFromArchiveUrls()) && missingBinaries().length === 0) return true;
  const npm = startNpm(["ci", ...options], {
    cwd: root,
    stdio: ["ignore", "ignore", "inherit"],
  });
  return (await finished(npm)) === 0;
}

/**
 * The names of this system's native packages that npm has left out. A package such as esbuild lists
 * them as optional, one for each system, so npm reports success even if their download failed.
 */
function missingBinaries() {
  const { packages } = JSON.parse(readFileSync(path.join(root, "package-lock.json"), "utf8"));
  const isPresent = (folder) => existsSync(path.join(root, folder, "package.json"));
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

/**
 * Our lock file names no registry, so npm would first download each package's list of all versions,
 * only to learn the URL of one archive. This gives npm a copy of the lock file that has the usual URLs
 * of the user's registry. npm still verifies every archive against its recorded hash.
 *
 * A failure is silent, because the plain `npm ci` that follows either succeeds or reports the cause.
 */
async function installFromArchiveUrls() {
  const folder = path.join(root, "build", "install");
  const remove = (target) => rmSync(target, { recursive: true, force: true });
  try {
    remove(folder);
    mkdirSync(folder, { recursive: true });
    for (const file of ["package.json", ".npmrc"])
      if (existsSync(path.join(root, file)))
        copyFileSync(path.join(root, file), path.join(folder, file));
    const lock = JSON.parse(readFileSync(path.join(root, "package-lock.json"), "utf8"));
    writeFileSync(
      path.join(folder, "package-lock.json"),
      JSON.stringify(withArchiveUrls(lock, await registryUrl())),
    );
    if ((await finished(startNpm(["ci", ...options], { cwd: folder, stdio: "ignore" }))) !== 0)
      return false;
    remove(path.join(root, "node_modules"));
    renameSync(path.join(folder, "node_modules"), path.join(root, "node_modules"));
    return true;
  } catch {
    return false;
  } finally {
    remove(folder);
  }
}

async function registryUrl() {
  const npm = startNpm(["config", "get", "registry"], {
    cwd: root,
    stdio: ["ignore", "pipe", "ignore"],
  });
  const [answer] = await Promise.all([text(npm.stdout), finished(npm)]);
  return new URL(answer.trim()).href.replace(/\/$/, "");
}

function withArchiveUrls(lock, registry) {
  for (const [folder, entry] of Object.entries(lock.packages)) {
    if (!entry.integrity) continue;
    const name = entry.name ?? folder.split("node_modules/").at(-1);
    entry.resolved ??= `${registry}/${name}/-/${name.split("/").at(-1)}-${entry.version}.tgz`;
  }
  return lock;
}
