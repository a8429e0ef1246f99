/** Installs a checkout's dependencies. It runs before any package exists, so it imports none. */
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
import { withFirstDependencies, withFirstPackages } from "../first-packages.mjs";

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

/**
 * Installs what the lock file lists, and resolves to whether that succeeded.
 * @param onlyFirst whether it may leave out the packages that the first build does not need
 */
export async function install(root, onlyFirst) {
  if ((await installFromArchiveUrls(root, onlyFirst)) && missingBinaries(root).length === 0)
    return true;
  return runNpm(root, ["ci"]);
}

/** Adds the packages that {@link install} left out. npm leaves the others as they are. */
export function installRest(root) {
  return runNpm(root, ["install", "--no-save", "--package-lock"]);
}

async function runNpm(root, args) {
  const npm = startNpm([...args, ...options], {
    cwd: root,
    stdio: ["ignore", "ignore", "inherit"],
  });
  return (await finished(npm)) === 0;
}

/**
 * The names of this system's native packages that npm has left out. A package such as esbuild lists
 * them as optional, one for each system, so npm reports success even if their download failed.
 */
export function missingBinaries(root) {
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
async function installFromArchiveUrls(root, onlyFirst) {
  const folder = path.join(root, "build", "install");
  const read = (file) => JSON.parse(readFileSync(path.join(root, file), "utf8"));
  const write = (file, value) => writeFileSync(path.join(folder, file), JSON.stringify(value));
  const remove = (target) => rmSync(target, { recursive: true, force: true });
  try {
    remove(folder);
    mkdirSync(folder, { recursive: true });
    const [manifest, lock] = [read("package.json"), read("package-lock.json")];
    write("package.json", onlyFirst ? withFirstDependencies(manifest) : manifest);
    write(
      "package-lock.json",
      withArchiveUrls(onlyFirst ? withFirstPackages(lock) : lock, await registryOf(root)),
    );
    if (existsSync(path.join(root, ".npmrc")))
      copyFileSync(path.join(root, ".npmrc"), path.join(folder, ".npmrc"));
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

async function registryOf(root) {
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
