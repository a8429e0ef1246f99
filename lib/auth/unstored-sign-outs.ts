/**
 * Remembers the sign-outs that the database could not store, as on a full disk. Each is an empty
 * file, which needs no space, outlasts a restart, and is seen by all processes on this machine. This
 * process also has them in memory, because some file systems refuse even an empty file.
 */
import { existsSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { environment } from "@/lib/config";
import { processState } from "@/lib/config/process-state";

const prefix = "ended-session-";

const inMemory = (): Set<string> => (processState.unstoredSignOuts ??= new Set());

const fileOf = (sessionId: string): string =>
  path.join(/* turbopackIgnore: true */ environment().dataDir, prefix + sessionId);

export function addUnstoredSignOut(sessionId: string): void {
  inMemory().add(sessionId);
  try {
    writeFileSync(fileOf(sessionId), "");
  } catch (error) {
    console.error("Only this process knows of a sign-out until the database stores it.", error);
  }
}

export function hasUnstoredSignOut(sessionId: string): boolean {
  return inMemory().has(sessionId) || existsSync(/* turbopackIgnore: true */ fileOf(sessionId));
}

/** The sessions' ids. */
export function listUnstoredSignOuts(): Set<string> {
  const { dataDir } = environment();
  const names = existsSync(dataDir) ? readdirSync(/* turbopackIgnore: true */ dataDir) : [];
  const inFiles = names.filter((name) => name.startsWith(prefix));
  return new Set([...inMemory(), ...inFiles.map((name) => name.slice(prefix.length))]);
}

export function removeUnstoredSignOut(sessionId: string): void {
  inMemory().delete(sessionId);
  rmSync(fileOf(sessionId), { force: true });
}
