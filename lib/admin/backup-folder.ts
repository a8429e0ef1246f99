/** The files in the backup folder: their names, and which of them the site may delete. */
import { existsSync, readdirSync, rmSync, statSync } from "node:fs";
import path from "node:path";

/** "reconcile" is one that a person asked for. The site deletes only the other two kinds. */
export type BackupKind = "reconcile" | "scheduled" | "before-update";

export interface BackupFile {
  readonly name: string;
  readonly path: string;
  /** Absent if a person chose the name. */
  readonly kind: BackupKind | undefined;
  readonly bytes: number;
  /** Ms since the epoch. */
  readonly at: number;
}

const ownName =
  /^(reconcile|scheduled|before-update)-(\d{4}-\d\d-\d\dT\d\d)-(\d\d)-(\d\d)\.backup$/;
/** A backup that is being written changes its file all the time. */
const abandonedMs = 5 * 60_000;

export function backupName(kind: BackupKind, at = new Date()): string {
  return `${kind}-${at.toISOString().slice(0, 19).replaceAll(":", "-")}.backup`;
}

/** The backups in a folder, newest first. */
export function listBackups(folder: string): BackupFile[] {
  return listFiles(folder, /\.backup$/).sort((a, b) => b.at - a.at || b.name.localeCompare(a.name));
}

/** The backups that the site made by itself, newest first, without the `kept` ones. */
export function listAutomaticBackups(
  folder: string,
  kept: readonly BackupFile[] = [],
): BackupFile[] {
  return listBackups(folder)
    .filter(({ kind }) => kind === "scheduled" || kind === "before-update")
    .filter((file) => !kept.some(({ name }) => name === file.name));
}

/** The site's own backups that may make room for a new one, oldest first. The newest never does. */
export function listSpareBackups(folder: string, kept: readonly BackupFile[]): BackupFile[] {
  return listAutomaticBackups(folder, kept).slice(1).reverse();
}

/** Deletes what a killed process has left of a backup. */
export function removeAbandonedBackups(folder: string): void {
  const unfinished = listFiles(folder, /\.backup\.\d+-\d+\.unfinished$/);
  removeBackups(unfinished.filter(({ at }) => Date.now() - at > abandonedMs));
}

export function removeBackups(files: readonly BackupFile[]): void {
  for (const file of files) rmSync(file.path, { force: true });
}

function listFiles(folder: string, pattern: RegExp): BackupFile[] {
  if (!existsSync(folder)) return [];
  return readdirSync(/* turbopackIgnore: true */ folder)
    .filter((name) => pattern.test(name))
    .flatMap((name) => {
      const file = path.join(/* turbopackIgnore: true */ folder, name);
      const stat = statSync(file, { throwIfNoEntry: false });
      if (!stat?.isFile()) return [];

      // Copying the folder changes the files' times, but not their names.
      const [, kind, ...time] = ownName.exec(name) ?? [];
      const at = (kind && Date.parse(`${time.join(":")}Z`)) || stat.mtimeMs;
      return { name, path: file, kind: kind as BackupKind | undefined, bytes: stat.size, at };
    });
}
