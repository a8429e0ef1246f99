import path from "node:path";
import { processState } from "@/lib/config/process-state";
import { environment, projectRoot } from "@/lib/config";
import { withDeadline } from "@/lib/network/deadline";
import { sqliteFile } from "./adapter";
import { checkDatabase, fileIdentity } from "./check";
import { checkpointLockEnding } from "./checkpoint-lock";
import { type Database, openDatabase } from "./client";
import { holdDatabase } from "./lock";
import { migrate, type Migrated, type MigrateOptions } from "./migrate";
import { checkOwner, explainRefusal, outageOf } from "./outage";
import { finishRestore } from "./restore";
import { closeLog } from "./wal";

export { type Database, isUniqueViolation, openDatabase, type Queryable } from "./client";
export type { Prisma } from "./generated/sqlite/client";
export { migrate, MigrationError, type Migrated } from "./migrate";

/** This server's database. Call {@link migrateDatabase} before the first query. */
export function database(): Database {
  return (processState.database ??= openDatabase(environment().database));
}

/** Migrates this server's database, and marks it as in use for other processes. */
export async function migrateDatabase(options?: MigrateOptions): Promise<Migrated> {
  const { database: target, dataDir } = environment();
  if (target.provider === "sqlite") {
    const { dir, base } = path.parse(sqliteFile(target));
    checkOwner(
      dir,
      ["", "-wal", "-shm", ".lock", checkpointLockEnding].map((ending) => base + ending),
    );
  }
  const migrated = await migrate(projectRoot(), target, {
    ...options,
    first: () => finishRestore(target, dataDir),
  }).catch(explainOutage);
  processState.releaseDatabase ??= await holdDatabase(target);
  processState.databaseFile = fileIdentity(target);
  return migrated;
}

function explainOutage(error: Error): never {
  const refusal = explainRefusal(error);
  if (refusal) throw new Error(refusal, { cause: error });
  const outage = outageOf(error);
  if (!outage) throw error;
  const advice =
    outage === "disk-full"
      ? "The database's disk is full. Free some space and start again."
      : "The database is not available. Check that it is running, that its disk has space, and that DATABASE_URL is right.";
  throw new Error(`${advice}\n${error.message}`, { cause: error });
}

/** A check may wait for a lock, and each would take another connection. So callers share one. */
let runningCheck: Promise<void> | undefined;
const checkMs = 10_000;

/** Rejects with the reason when this server's database cannot be read or written in time. */
export function checkThisDatabase(): Promise<void> {
  runningCheck ??= checkDatabase(
    projectRoot(),
    environment().database,
    database(),
    processState.databaseFile,
  ).finally(() => (runningCheck = undefined));

  return withDeadline(runningCheck, checkMs, "The database");
}

/** Closes the connection. For SQLite, this also checkpoints the log into the main file. */
export async function closeDatabase(): Promise<void> {
  const target = environment().database;
  await processState.database?.$disconnect();
  if (!processState.releaseDatabase) return;
  if (target.provider === "sqlite") closeLog(sqliteFile(target));
  await processState.releaseDatabase();
}
