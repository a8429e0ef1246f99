/** How `npm run update` and a running `npm start` talk: through files in `.releases`, which works on every system. */
import { existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { writeFileAtomic } from "@/lib/files";
import { linkFile, linkTree } from "./link-files";

type Activity = "site" | "update" | "build";

const pollMs = 250;

export const releasesOf = (root: string): string => path.join(root, ".releases");
const controlFile = (root: string, name: string) => path.join(releasesOf(root), name);

/** Calls `switchTo(folder)` for each release that an update offers. It resolves to whether the release started. */
export function acceptUpdates(root: string, switchTo: (release: string) => Promise<boolean>): void {
  try {
    rmSync(controlFile(root, "request"), { force: true });
    register(root, "site");
  } catch {
    // A read-only checkout can serve, but cannot be updated.
    return;
  }
  const poll = async () => {
    const release = readAndRemove(controlFile(root, "request"));
    if (release) writeFileAtomic(controlFile(root, "answer"), String(await switchTo(release)));
  };
  const logFailure = (error: unknown) => console.error("Could not switch to the update:", error);
  setInterval(() => void poll().catch(logFailure), pollMs).unref();
}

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
  try {
    return process.kill(Number(readFileSync(controlFile(root, `${activity}.pid`), "utf8")), 0);
  } catch {
    return false;
  }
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
  for (const folder of [".next/static", "public/_reconcile"]) {
    const inServer = `.next/standalone/${folder}`;
    add(isCourse ? inServer : folder, inServer);
  }
  if (isCourse) add("public/_reconcile");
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

export function removeOtherReleases(root: string, current: string): void {
  for (const folder of otherReleases(root, current))
    rmSync(folder, { recursive: true, force: true });
}

function readAndRemove(file: string): string | undefined {
  if (!existsSync(file)) return undefined;
  const text = readFileSync(file, "utf8");
  rmSync(file);
  return text;
}
