/** Shares files between folders as hard links. That is safe for a build's files, which are replaced and never changed in place. */
import {
  copyFileSync,
  existsSync,
  linkSync,
  mkdirSync,
  readdirSync,
  readlinkSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
} from "node:fs";
import path from "node:path";

/** Makes a hard link where it can, and otherwise a copy. A file that is there already stays. */
export function linkFile(source: string, target: string): void {
  if (!tryToLink(source, target) && !existsSync(target)) copyFileSync(source, target);
}

function tryToLink(source: string, target: string): boolean {
  // Windows may refuse to delete any link to a library that a running site has loaded.
  if (process.platform === "win32" && source.endsWith(".node")) return false;

  try {
    linkSync(source, target);
    return true;
  } catch {
    // Hard links do not cross file systems.
    return false;
  }
}

/**
 * Adds a folder's files to another one, with {@link linkFile}.
 * @param skipped paths from `source`, with forward slashes
 */
export function linkTree(source: string, target: string, skipped: readonly string[] = []): void {
  function add(folder: string): void {
    mkdirSync(path.join(target, folder), { recursive: true });
    for (const entry of readdirSync(path.join(source, folder), { withFileTypes: true })) {
      const name = folder + entry.name;
      if (skipped.includes(name)) continue;
      const from = path.join(source, name);
      const to = path.join(target, name);
      if (entry.isDirectory()) add(`${name}/`);
      else if (entry.isSymbolicLink()) symlinkSync(readlinkSync(from), to);
      else linkFile(from, to);
    }
  }
  add("");
}

/** Makes a file or folder equal to `source`. It leaves alone what is linked already, and what it adds appears whole. */
export function relink(source: string, target: string): void {
  const from = statSync(source, { bigint: true });
  const to = statSync(target, { bigint: true, throwIfNoEntry: false });
  if (from.isDirectory() && to) {
    const names = new Set(readdirSync(source));
    for (const name of readdirSync(target))
      if (!names.has(name)) rmSync(path.join(target, name), { recursive: true });
    for (const name of names) relink(path.join(source, name), path.join(target, name));
  } else if (from.ino !== to?.ino || from.dev !== to.dev) {
    const temporary = `${target}.new-${process.pid}`;
    mkdirSync(path.dirname(target), { recursive: true });
    if (from.isDirectory()) linkTree(source, temporary);
    else linkFile(source, temporary);
    renameSync(temporary, target);
  }
}
