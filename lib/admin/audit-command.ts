import { audit, type AuditAction } from "@/lib/auth/audit";
import { type DatabaseTarget, sqliteFile } from "@/lib/db/adapter";
import { openDatabase } from "@/lib/db/client";
import { holdDatabase, whileUnused } from "@/lib/db/lock";
import { closeLog } from "@/lib/db/wal";
import { commandLine } from "./actor";

/** Adds to the audit log for a command that has done its work, and must not migrate the database. */
export async function auditCommand(
  target: DatabaseTarget,
  action: AuditAction,
  detail: string,
): Promise<void> {
  const release = await holdDatabase(target);
  const db = openDatabase(target);
  // The database may be full, read-only, or older than the audit log.
  await audit(db, commandLine, action, { detail }).catch(() => undefined);
  await db.$disconnect();
  await release();

  if (target.provider === "sqlite")
    await whileUnused(target, async () => closeLog(sqliteFile(target)));
}
