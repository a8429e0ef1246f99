import { mkdirSync, renameSync, rmSync } from "node:fs";
import { open } from "node:fs/promises";
import path from "node:path";
import { Writable } from "node:stream";
import { callbackify } from "node:util";
import { type Environment, projectRoot, secrets } from "@/lib/config";
import { productVersion } from "@/lib/config/version";
import { backup } from "@/lib/db/backup";
import { outageOf } from "@/lib/db/outage";
import { syncFolder } from "@/lib/db/restore";
import { Problem } from "@/lib/i18n/problem";
import type { BackupFile } from "./backup-folder";
import { guardRoom } from "./backup-room";
import { keepOutOfGit, literally } from "./keep-out-of-git";

type Source = Pick<Environment, "database">;

export interface WriteOptions {
  /** Whether the site makes it by itself. See {@link guardRoom}. */
  readonly isAutomatic?: boolean;
  /** The backups that must not be deleted to make room. */
  readonly kept?: readonly BackupFile[];
  /** Cancels the backup, which then leaves no file. */
  readonly signal?: AbortSignal | undefined;
}

export function streamBackup({ database }: Source, output: Writable): Promise<void> {
  return backup(projectRoot(), database, { product: productVersion(), secrets: secrets() }, output);
}

let started = 0;

/** The file appears whole or not at all, and git ignores it. Throws `backup-no-room` on a full disk. */
export async function writeBackup(
  env: Source,
  file: string,
  options: WriteOptions = {},
): Promise<void> {
  const { dir: folder, base: name } = path.parse(file);
  const ending = `.${process.pid}-${++started}.unfinished`;
  const rule = name.endsWith(".backup") ? "*.backup" : literally(name);

  try {
    mkdirSync(folder, { recursive: true });
    await keepOutOfGit(folder, { [name]: rule, [name + ending]: `${rule}.*.unfinished` });
    await writeThenRename(env, file + ending, file, options);
  } catch (error) {
    throw outageOf(error) === "disk-full" ? new Problem("backup-no-room") : error;
  }
}

async function writeThenRename(
  env: Source,
  unfinished: string,
  file: string,
  { isAutomatic = false, kept = [], signal }: WriteOptions,
): Promise<void> {
  const folder = path.dirname(file);
  const ensureRoom = await guardRoom(folder, env.database, isAutomatic, kept);
  // It holds the site's secrets and all password hashes.
  const handle = await open(unfinished, "w", 0o600);

  async function write(chunk: Buffer, _encoding: string): Promise<void> {
    signal?.throwIfAborted();
    await ensureRoom(chunk.length);
    await handle.appendFile(chunk);
  }

  try {
    try {
      await streamBackup(env, new Writable({ write: callbackify(write) }));
      await handle.sync();
    } finally {
      await handle.close();
    }
    renameSync(unfinished, file);
    // Older backups are deleted next, so this one has to survive a power cut.
    syncFolder(folder);
  } finally {
    rmSync(unfinished, { force: true });
  }
}
