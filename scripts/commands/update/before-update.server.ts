/** Backs up the site's data. `update` runs it just before it publishes, and stops if it fails. */
import { existsSync } from "node:fs";
import path from "node:path";
import { auditCommand } from "@/lib/admin/audit-command";
import { addBackup, mayAwaitRestore } from "@/lib/admin/backups";
import { type Environment, environment } from "@/lib/config";
import { messageOf } from "@/lib/contract/message-of";
import { sqliteFile } from "@/lib/db/adapter";
import { NothingToBackUp } from "@/lib/db/backup";

try {
  await backUp(environment());
} catch (error) {
  if (!(error instanceof NothingToBackUp)) {
    console.error(`\n  ✗ The update needs a backup first, which failed. ${messageOf(error)}\n`);
    process.exitCode = 1;
  }
}

async function backUp(env: Environment): Promise<void> {
  const { database, backupSchedule } = env;
  // A site that has never started gets no data folder from an update.
  if (database.provider === "sqlite" && !existsSync(sqliteFile(database))) return;
  if (!backupSchedule || (await mayAwaitRestore(env))) return;

  const file = await addBackup(env, "before-update");
  await auditCommand(database, "backup", path.basename(file));
  console.log(`  The site's data from before this update is in ${file}`);
}
