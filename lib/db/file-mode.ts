/** Keeps a database from the machine's other users, also in a folder that they can open. */
import { chmodSync, chownSync, readdirSync, statSync } from "node:fs";
import path from "node:path";

/** SQLite creates a file with this mode, and gives a log the mode of its database. */
const defaultMode = 0o644;

/** Replaces SQLite's default mode. Any other mode is the host's choice, and stays. */
export function makePrivate(file: string): void {
  try {
    const { mode } = statSync(/* turbopackIgnore: true */ file);
    if ((mode & 0o777) === defaultMode) chmodSync(file, 0o600);
  } catch {
    // The database is in memory, belongs to another user, or is on a file system without modes.
  }
}

/** Applies {@link makePrivate} to a database's log and copies, which are named after it. */
export function makeCopiesPrivate(file: string): void {
  const { dir, base } = path.parse(file);
  for (const name of readdirSync(/* turbopackIgnore: true */ dir)) {
    if (name.startsWith(base)) makePrivate(path.join(/* turbopackIgnore: true */ dir, name));
  }
}

/** Gives a file the mode, group and owner of the one that it is about to replace, if there is one. */
export function inheritAccess(replacement: string, replaced: string): void {
  const stat = statSync(/* turbopackIgnore: true */ replaced, { throwIfNoEntry: false });
  if (!stat) return;
  try {
    // Only root may give a file to another user.
    chownSync(replacement, process.getuid?.() === 0 ? stat.uid : -1, stat.gid);
    chmodSync(replacement, stat.mode & 0o777);
  } catch {
    // This user is not in that group, or the file system has no owners. The file stays private.
  }
}
