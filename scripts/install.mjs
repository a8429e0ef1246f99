/**
 * `npm ci`, sooner. The lock file names no registry, so npm would first fetch and parse the list of all versions of each package
 * to learn where its archive is. Given the addresses, it needs half the time.
 */
import { execSync } from "node:child_process";
import { copyFileSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { finished, startChild } from "./children.mjs";

/** Installs the locked dependencies of the project in `root`, and resolves to whether it worked. */
export async function install(root) {
  return (await installByAddress(root)) || npmCi(root, "--loglevel=error");
}

/** Works on a copy of the lock file. Fails quietly, for instance on a registry that keeps its archives elsewhere. */
async function installByAddress(root) {
  const copy = path.join(root, "build", "install");
  const read = (name) => JSON.parse(readFileSync(path.join(root, name), "utf8"));
  const write = (name, value) => writeFileSync(path.join(copy, name), JSON.stringify(value));
  const remove = (folder) => rmSync(folder, { recursive: true, force: true });
  try {
    remove(copy);
    mkdirSync(copy, { recursive: true });
    copyFileSync(path.join(root, ".npmrc"), path.join(copy, ".npmrc"));
    write("package.json", { ...read("package.json"), scripts: {} });
    write("package-lock.json", withAddresses(read("package-lock.json"), registryOf(root)));
    if (!(await npmCi(copy, "--silent"))) return false;
    remove(path.join(root, "node_modules"));
    renameSync(path.join(copy, "node_modules"), path.join(root, "node_modules"));
    return true;
  } catch {
    return false;
  } finally {
    remove(copy);
  }
}

/** npm still checks each archive against the lock file's digest. */
function withAddresses(lock, registry) {
  for (const [folder, entry] of Object.entries(lock.packages)) {
    if (!entry.integrity) continue;
    const name = entry.name ?? folder.split("node_modules/").at(-1);
    entry.resolved ??= `${registry}/${name}/-/${name.split("/").at(-1)}-${entry.version}.tgz`;
  }
  return lock;
}

function registryOf(root) {
  return execSync("npm config get registry", { cwd: root, encoding: "utf8", stdio: "pipe" })
    .trim()
    .replace(/\/$/, "");
}

async function npmCi(folder, ...flags) {
  const npm = startChild("npm", ["ci", "--no-audit", "--no-fund", ...flags], {
    cwd: folder,
    stdio: ["ignore", "ignore", "inherit"],
    shell: process.platform === "win32",
    // `npm start` may run with NODE_ENV=production; the build needs the development dependencies all the same.
    env: { ...process.env, NODE_ENV: "development" },
  });
  return (await finished(npm)) === 0;
}
