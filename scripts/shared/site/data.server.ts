/** The commands `backup` and `restore`. */
import { statSync } from "node:fs";
import { open } from "node:fs/promises";
import path from "node:path";
import { backupsWouldVanish } from "@/lib/admin/backup-place";
import { backupName, newBackupPath, streamBackup, writeBackup } from "@/lib/admin/backups";
import { formatBytes } from "@/lib/admin/status";
import { environment, projectRoot } from "@/lib/config";
import { explainRefusal } from "@/lib/db/outage";
import { restore } from "@/lib/db/restore";
import { typedPath } from "../typed-path";

export const backUp = (file?: string): Promise<never> => report(makeBackup(file), file);
export const restoreFrom = (file: string): Promise<never> => report(restoreBackup(file), file);

function givenFile(file: string): string {
  const target = typedPath(file);
  if (statSync(target, { throwIfNoEntry: false })?.isDirectory())
    throw new Error(`${target} is a folder. Name a file in it.`);
  return target;
}

async function makeBackup(
  file = newBackupPath(environment(), backupName("reconcile")),
): Promise<string> {
  if (file === "-") {
    if (process.stdout.isTTY) {
      throw new Error(
        "Standard output is a terminal, which would corrupt the backup. Name a file instead of -. With docker compose exec, add -T; with kubectl exec, leave out -t.",
      );
    }
    await streamBackup(environment(), process.stdout);
    return "The backup was sent to standard output. PowerShell before 7.4 corrupts it with > or |: there, name a file instead of - and copy that file.";
  }
  const target = givenFile(file);
  await writeBackup(environment(), target);
  const written = `The backup is ${target} (${formatBytes(statSync(target).size)}). It holds the site's secrets: keep it where others cannot read it.`;
  return backupsWouldVanish({ ...environment(), backupDir: path.dirname(target) })
    ? `${written}\n  This folder is deleted with the pod. Copy the file out now, with kubectl cp.`
    : written;
}

async function restoreBackup(file: string): Promise<string> {
  const { database, dataDir, NEXTAUTH_SECRET: session, GRADE_SECRET: grade } = environment();
  // Opened first: a stream that fails to open while nobody reads it yet ends the process.
  const input = file === "-" ? process.stdin : (await open(givenFile(file))).createReadStream();
  const { header, tables, before } = await restore(projectRoot(), database, dataDir, input);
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
    `The site is as it was on ${header.made.slice(0, 16).replace("T", " at ")} UTC (Reconcile ${header.product}). Start it again.`,
    before ? `What was there before is kept as ${before}; delete it when nothing is missing.` : "",
    differing.length > 0
      ? `The environment sets another ${differing.join(" and ")} than the backed-up site had. Sessions and the signatures of earlier grades are valid only with the former value.`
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
    const { code, message } = error as NodeJS.ErrnoException;
    console.error(
      `\n  ✗ ${code === "ENOENT" ? `There is no file ${typedPath(file)}.` : (explainRefusal(error) ?? message)}\n`,
    );
    process.exit(1);
  }
}
