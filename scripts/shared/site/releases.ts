/** How `npm run update` and a running `npm start` talk: through files in `.releases`, which works on every system. */
import {
  accessSync,
  constants,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
} from "node:fs";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { readText, writeFileAtomic } from "@/lib/files";
import { linkFile, linkTree } from "./link-files";

type Activity = "site" | "update" | "build";

const pollMs = 250;
const servedPrefix = "served-by-";

export const releasesOf = (root: string): string => path.join(root, ".releases");
const controlFile = (root: string, name: string) => path.join(releasesOf(root), name);

/** Calls `switchTo(folder)` for each release that an update offers. It resolves to whether the release started. */
export function acceptUpdates(root: string, switchTo: (release: string) => Promise<boolean>): void {
  rmSync(controlFile(root, "request"), { force: true });
  register(root, "site");

  const poll = async () => {
    const release = readAndRemove(controlFile(root, "request"));
    if (!release) return;

    const hasSwitched = await switchTo(release);
    if (hasSwitched) markServed(root, release);
    writeFileAtomic(controlFile(root, "answer"), String(hasSwitched));
  };
  const logFailure = (error: unknown) => console.error("Could not switch to the update:", error);
  setInterval(() => void poll().catch(logFailure), pollMs).unref();
}

/** Records the folder with the running site's settings and data. A course can be served from two. */
export function recordSiteFolder(root: string, folder: string): void {
  writeFileAtomic(controlFile(root, "site-folder"), folder);
}

/** Undefined for a site that an earlier release has started. */
export const readSiteFolder = (root: string): string | undefined =>
  readText(controlFile(root, "site-folder"));

/** Asks the running site to switch, and resolves to whether it did. */
export async function offerRelease(root: string, release: string): Promise<boolean> {
  readAndRemove(controlFile(root, "answer"));
  writeFileAtomic(controlFile(root, "request"), release);
  while (isRunning(root, "site")) {
    const answer = readAndRemove(controlFile(root, "answer"));
    if (answer) return answer === "true";
    await setTimeout(pollMs);
  }
  return false;
}

/** Records that this process is the checkout's "site", its "update", or its unfinished "build". */
export function register(root: string, activity: Activity): void {
  writeFileAtomic(controlFile(root, `${activity}.pid`), String(process.pid));
  process.once("exit", () => unregister(root, activity));
}

export function unregister(root: string, activity: Activity): void {
  rmSync(controlFile(root, `${activity}.pid`), { force: true });
}

export function isRunning(root: string, activity: Activity): boolean {
  return isAlive(Number(readText(controlFile(root, `${activity}.pid`))));
}

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

/** Whether a release can be made here. A read-only checkout can serve, but cannot be updated. */
export function canRelease(root: string): boolean {
  try {
    mkdirSync(releasesOf(root), { recursive: true });
    accessSync(releasesOf(root), constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

/** Records the one release that this process serves. A folder may be served on several ports. */
export function markServed(root: string, release: string): void {
  writeFileAtomic(controlFile(root, `${servedPrefix}${process.pid}`), path.basename(release));
}

/** The releases that running sites serve. It deletes the records of the sites that have ended. */
export function listServedReleases(root: string): string[] {
  const records = readdirSync(releasesOf(root)).filter((name) => name.startsWith(servedPrefix));

  return records.flatMap((name) => {
    const record = controlFile(root, name);
    if (isAlive(parseInt(name.slice(servedPrefix.length))))
      return controlFile(root, readText(record) ?? "");

    rmSync(record, { force: true });
    return [];
  });
}

/** Adds the files that open pages of the old version may still load. Their names change with their content. */
export function keepOldAssets(
  old: string,
  release: string,
  { isCourse }: { isCourse: boolean },
): void {
  const add = (from: string, to = from) => {
    if (existsSync(path.join(old, from))) linkTree(path.join(old, from), path.join(release, to));
  };
  const published = "public/_reconcile";
  const inServer = `.next/standalone/${published}`;
  add(".next/standalone/.next/static");
  add(isCourse ? inServer : published, inServer);
  if (isCourse) add(published);

  const sandbox = path.join(old, "build/sandbox/index.json");
  if (existsSync(sandbox)) linkFile(sandbox, path.join(release, "build/sandbox/earlier.json"));
}

/** Names the folder for a new release. */
export function newRelease(root: string): string {
  return path.join(releasesOf(root), `release-${Date.now()}`);
}

/** The folders of the releases other than `current`. */
export function otherReleases(root: string, current: string): string[] {
  if (!existsSync(releasesOf(root))) return [];
  return readdirSync(releasesOf(root))
    .filter((name) => name.startsWith("release-") && name !== path.basename(current))
    .map((name) => path.join(releasesOf(root), name));
}

/** Removes the releases that no site serves, also those that a killed command left unfinished. */
export function removeOtherReleases(root: string, current: string): void {
  const served = listServedReleases(root);

  for (const folder of otherReleases(root, current))
    if (!served.includes(folder)) rmSync(folder, { recursive: true, force: true });
}

function readAndRemove(file: string): string | undefined {
  if (!existsSync(file)) return undefined;
  const text = readFileSync(file, "utf8");
  rmSync(file);
  return text;
}
