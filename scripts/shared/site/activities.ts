/**
 * The activities of a site's processes, as one file each in its folder of releases. A process that
 * is killed leaves its file behind, and its id may be used again. So a file counts only while its
 * process exists and keeps touching it.
 */
import { existsSync, readdirSync, rmSync, statSync, utimesSync } from "node:fs";
import path from "node:path";
import { readText, writeFileAtomic } from "@/lib/files";

/** "build" is the rest of a first start's build, which runs while the site serves. */
type Activity = "site" | "update" | "build";

const touchEveryMs = 5_000;
const staleAfterMs = 60_000;

const fileOf = (releases: string, activity: Activity, pid: number): string =>
  path.join(releases, `${activity}-${pid}`);

/** The timer that touches each file of this process. */
const timers = new Map<string, NodeJS.Timeout>();

/** Records an activity until {@link unregister} or the end of this process. A second call replaces the note. */
export function register(releases: string, activity: Activity, note = ""): void {
  const file = fileOf(releases, activity, process.pid);
  writeFileAtomic(file, note);
  if (timers.has(file)) return;

  timers.set(file, setInterval(() => touch(file), touchEveryMs).unref());
  process.once("exit", () => unregister(releases, activity));
}

export function unregister(releases: string, activity: Activity): void {
  const file = fileOf(releases, activity, process.pid);
  clearInterval(timers.get(file));
  if (timers.delete(file)) rmSync(file, { force: true });
}

/** The notes of the other processes that have this activity. */
export function listRunning(releases: string, activity: Activity): string[] {
  const names = existsSync(releases) ? readdirSync(releases) : [];

  return names.flatMap((name) => {
    const pid = Number(new RegExp(`^${activity}-(\\d+)$`).exec(name)?.[1]);
    if (!pid || pid === process.pid) return [];

    const file = fileOf(releases, activity, pid);
    const touchedAt = statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0;
    return isAlive(pid) && Date.now() - touchedAt < staleAfterMs ? (readText(file) ?? []) : [];
  });
}

export const isRunning = (releases: string, activity: Activity): boolean =>
  listRunning(releases, activity).length > 0;

/** Takes the right to write and remove releases, unless another process has it. Of two that ask at once, neither may get it. */
export function tryToLock(releases: string): boolean {
  register(releases, "update");
  if (!isRunning(releases, "update")) return true;

  unregister(releases, "update");
  return false;
}

/** Deletes the files of killed processes. */
export function forgetEnded(releases: string): void {
  for (const name of readdirSync(releases)) {
    const pid = /^(?:site|update|build)-(\d+)$/.exec(name)?.[1];
    if (pid && !isAlive(Number(pid))) rmSync(path.join(releases, name), { force: true });
  }
}

export function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    // The process belongs to another user.
    return (error as NodeJS.ErrnoException).code === "EPERM";
  }
}

function touch(file: string): void {
  try {
    utimesSync(file, new Date(), new Date());
  } catch {
    // A site keeps serving if its folder has become read-only.
  }
}
