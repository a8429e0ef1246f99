/** Keeps a bundle until one of its sources changes. Several commands may use the cache at once. */
import { hash, randomUUID } from "node:crypto";
import fs from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { bundleSource } from "./bundle-source.mjs";
import { root } from "./root.mjs";

/**
 * @typedef {object} Bundle
 * @property {string} entry the absolute path of the file to import
 * @property {string[]} outputs the absolute paths of all its files
 * @property {string[]} inputs its sources, relative to the root
 * @property {string} stamp a digest of the sources' sizes and modification times
 */

/** These files affect every bundle without being part of it. */
const configuration = [
  "package-lock.json",
  "tsconfig.json",
  "tsconfig.paths.json",
  "scripts/launcher/bundle-source.mjs",
];

/** A replaced bundle is kept this long, because a running command may still import from it. */
const retentionMs = 24 * 60 * 60_000;

/**
 * @param {string} file the absolute path of a TypeScript file
 * @returns {Promise<Bundle>}
 */
export async function ensureBundled(file) {
  const cache = path.join(findCacheFolder(), "reconcile", hashText(file));
  const cached = readRecord(cache);
  if (cached && isCurrent(cached)) return cached;

  const folder = makeWritableFolder(cache);
  const started = Date.now();
  const { outputFiles, metafile } = await bundleSource(file, folder);
  for (const output of outputFiles) writeCacheFile(output.path, output.contents);
  const outputs = outputFiles.map((output) => output.path);
  const entry = outputs.find((output) => /entry-\w+\.mjs$/.test(output));
  // esbuild appends an import's attributes to the path.
  const inputs = Object.keys(metafile.inputs).map((name) => name.replace(/ with \{.*$/, ""));
  const bundle = { entry, outputs, inputs, stamp: stampSources(inputs) };
  // esbuild may have read the older text of a source that was saved meanwhile.
  if (inputs.some((name) => wasSavedSince(name, started))) bundle.stamp = "outdated";
  removeExpiredFiles(folder, cached?.outputs ?? []);
  writeCacheFile(path.join(folder, "bundle.json"), JSON.stringify(bundle));
  return bundle;
}

/** A release links to its checkout's packages, where its bundles would outlive it. */
function findCacheFolder() {
  const packages = path.join(root, "node_modules");
  const isLink = fs.lstatSync(packages, { throwIfNoEntry: false })?.isSymbolicLink();
  return isLink ? path.join(root, ".next", "cache") : path.join(packages, ".cache");
}

/** @returns {Bundle | undefined} */
function readRecord(folder) {
  try {
    return JSON.parse(fs.readFileSync(path.join(folder, "bundle.json"), "utf8"));
  } catch {
    return undefined;
  }
}

function isCurrent({ inputs, outputs, stamp }) {
  return stamp === stampSources(inputs) && outputs.every((output) => fs.existsSync(output));
}

function stampSources(inputs) {
  const stats = [...configuration, ...inputs].map(statFile);
  return hashText(stats.map((stat) => `${stat?.size} ${stat?.mtimeMs}`).join());
}

function wasSavedSince(name, time) {
  const saved = Math.floor(statFile(name)?.mtimeMs ?? 0);
  return saved >= time && saved <= Date.now();
}

/** Falls back to a temporary folder if the checkout is read-only, as in the builder image. */
function makeWritableFolder(preferred) {
  try {
    fs.mkdirSync(preferred, { recursive: true });
    fs.accessSync(preferred, fs.constants.W_OK);
    return fs.realpathSync(preferred);
  } catch {
    const folder = fs.mkdtempSync(path.join(tmpdir(), "reconcile-bundle-"));
    process.once("exit", () => fs.rmSync(folder, { recursive: true, force: true }));
    return fs.realpathSync(folder);
  }
}

/** The launcher cannot import `writeFileAtomic`, because it runs before any TypeScript is compiled. */
function writeCacheFile(file, content) {
  const temporary = `${file}.${randomUUID()}`;
  fs.writeFileSync(temporary, content);
  try {
    fs.renameSync(temporary, file);
  } catch (error) {
    // Windows cannot replace a file while another command reads it. That copy will do.
    if (!fs.existsSync(file)) throw error;
  }
}

/** @param {string[]} replaced the files whose retention starts now */
function removeExpiredFiles(folder, replaced) {
  const now = new Date();
  for (const name of fs.readdirSync(folder)) {
    const file = path.join(folder, name);
    try {
      if (replaced.includes(file)) fs.utimesSync(file, now, now);
      else if (now.getTime() - fs.statSync(file).mtimeMs > retentionMs) fs.rmSync(file);
    } catch {
      // Another command has removed the file, or it belongs to another user.
    }
  }
}

function statFile(name) {
  return fs.statSync(path.resolve(root, name), { throwIfNoEntry: false });
}

function hashText(text) {
  return hash("sha256", text).slice(0, 16);
}
