/** The commands `backup` and `restore`. */
import { existsSync, fstatSync, realpathSync, statSync } from "node:fs";
import { open } from "node:fs/promises";
import path from "node:path";
import { listBackups } from "@/lib/admin/backup-folder";
import { backupsWouldVanish } from "@/lib/admin/backup-place";
import { streamBackup, writeBackup } from "@/lib/admin/backup-writer";
import { addBackup } from "@/lib/admin/backups";
import { auditCommand } from "@/lib/admin/audit-command";
import { explainDamage } from "@/lib/admin/damaged-database";
import { isForeign, readHeader } from "@/lib/admin/foreign-backups";
import { keepOutOfGit, literally } from "@/lib/admin/keep-out-of-git";
import { formatBytes } from "@/lib/admin/status";
import { endRestoredSessions } from "@/lib/auth/end-restored-sessions";
import { environment, projectRoot } from "@/lib/config";
import { sqliteFile } from "@/lib/db/adapter";
import { readOldestAccounts } from "@/lib/db/backup";
import { BackupError } from "@/lib/db/backup-file";
import { explainRefusal, outageOf } from "@/lib/db/outage";
import { restore } from "@/lib/db/restore";
import { Problem } from "@/lib/i18n/problem";
import { typedPath } from "../typed-path";

export const backUp = (file?: string): Promise<never> =>
  report(
    makeBackup(file).catch((error: unknown) => explainDamage(environment(), error)),
    file,
  );
export const restoreFrom = (file: string): Promise<never> => report(restoreBackup(file), file);

function givenFile(file: string): string {
  const target = typedPath(file);
  if (statSync(target, { throwIfNoEntry: false })?.isDirectory())
    throw new Error(`${target} is a folder. Name a file in it.`);
  return target;
}

/**
 * A mistyped command must not replace the database, the keys or any other file but an earlier backup
 * of the same data.
 */
async function requireReplaceable(file: string): Promise<void> {
  const { database } = environment();
  const size = statSync(file, { throwIfNoEntry: false })?.size;
  // SQLite's log and our locks are named after the database, and are often empty.
  const isOfDatabase = database.provider === "sqlite" && file.startsWith(sqliteFile(database));
  if (size === undefined || (size === 0 && !isOfDatabase)) return;
  const header = await readHeader(file).catch((error: unknown) => {
    if (!(error instanceof BackupError)) throw error;
    throw new Error(
      `${file} exists and is not a backup, so it was not replaced. Name a new file for the backup.`,
      { cause: error },
    );
  });
  if (isForeign(header, await readOldestAccounts(projectRoot(), database))) {
    throw new Error(
      `${file} is a backup of accounts that this site does not have, so it was not replaced. If the site has lost its data, stop it and restore this backup. Otherwise, name a new file.`,
    );
  }
}

async function makeBackup(file?: string): Promise<string> {
  const env = environment();
  if (file === "-") {
    await sendBackup();
    await auditCommand(env.database, "backup", "");
    return "The backup was sent to standard output. It holds the site's secrets: keep it where others cannot read it. PowerShell before 7.4 corrupts it with > or |: there, name a file instead of - and copy that file.";
  }

  const target = file === undefined ? await addBackup(env, "reconcile") : givenFile(file);
  if (file !== undefined) {
    await requireReplaceable(target);
    await writeBackup(env, target);
  }
  await auditCommand(env.database, "backup", path.basename(target));
  const written = `The backup is ${target} (${formatBytes(statSync(target).size)}). It holds the site's secrets: keep it where others cannot read it.`;
  return backupsWouldVanish({ ...env, backupDir: path.dirname(target) })
    ? `${written}\n  This folder is deleted with the pod. Copy the file out now, with kubectl cp.`
    : written;
}

async function sendBackup(): Promise<void> {
  if (process.stdout.isTTY) {
    throw new Error(
      "Standard output is a terminal, which would corrupt the backup. Name a file instead of -. With docker compose exec, add -T; with kubectl exec, leave out -t.",
    );
  }
  // Linux names the file that the shell has opened for `>`.
  const link = "/proc/self/fd/1";
  if (existsSync(link) && fstatSync(1).isFile() && fstatSync(1).nlink > 0) {
    const { dir, base } = path.parse(realpathSync(link));
    await keepOutOfGit(dir, { [base]: literally(base) });
  }
  await streamBackup(environment(), process.stdout);
}

/** A name as the Backups page lists it means the file in the backup folder, unless there is one here. */
function findBackup(file: string): string {
  const typed = givenFile(file);
  if (existsSync(typed)) return typed;
  return listBackups(environment().backupDir).find(({ name }) => name === file)?.path ?? typed;
}

async function restoreBackup(file: string): Promise<string> {
  const { database, dataDir, NEXTAUTH_SECRET: session, GRADE_SECRET: grade } = environment();
  // Opened first: a stream that fails to open while nobody reads it yet ends the process.
  await using handle = file === "-" ? undefined : await open(findBackup(file));
  const input = handle?.createReadStream() ?? process.stdin;
  const { header, tables, before } = await restore(
    projectRoot(),
    database,
    dataDir,
    input,
    endRestoredSessions,
  );
  const made = `${header.made.slice(0, 16).replace("T", " ")} UTC`;
  await auditCommand(database, "restore", file === "-" ? made : `${path.basename(file)}, ${made}`);
  const differing = [
    session && session !== header.secrets.session ? "NEXTAUTH_SECRET" : "",
    grade && grade !== header.secrets.grade ? "GRADE_SECRET" : "",
  ].filter(Boolean);
  return [
    "Every table was read back and matches the backup (rows, checksum):",
    ...[...tables]
      .filter(([, { rows }]) => rows > 0)
      .map(
        ([name, { rows, checksum }]) =>
          `  ${name.padEnd(16)}${String(rows).padStart(9)}  ${checksum}`,
      ),
    `The site is as it was on ${header.made.slice(0, 16).replace("T", " at ")} UTC. Start it again.`,
    "Everybody has to sign in again, with the password that they had then.",
    before ? `What was there before is kept as ${before}; delete it when nothing is missing.` : "",
    differing.length > 0
      ? `The environment sets another ${differing.join(" and ")} than the backed-up site had. What that site signed, such as its grades, is valid only with the former value.`
      : "",
  ]
    .filter(Boolean)
    .join("\n  ");
}

async function report(work: Promise<string>, file?: string): Promise<never> {
  try {
    // Standard output may be the backup.
    console.error(`\n  ${await work}\n`);
    process.exit(0);
  } catch (error) {
    console.error(`\n  ✗ ${explain(error as NodeJS.ErrnoException, file)}\n`);
    process.exit(1);
  }
}

function explain(error: NodeJS.ErrnoException, file?: string): string {
  if (error.code === "ENOENT") return `There is no file ${typedPath(file)}.`;
  if (error instanceof Problem) return error.message;
  if (outageOf(error) === "disk-full")
    return `The disk is full (${error.message}). Free some space, and try again.`;
  return explainRefusal(error) ?? error.message;
}
