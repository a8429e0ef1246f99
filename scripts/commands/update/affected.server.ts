/**
 * Lists the classes and drafts that the release in RECONCILE_ROOT would affect, and so also tests that
 * it can use the site's data. `update` runs it, with the argument "running" or "stopped".
 */
import { listAffected } from "@/lib/classes/course/affected";
import { type Environment, environment, projectRoot } from "@/lib/config";
import { messageOf } from "@/lib/contract/message-of";
import type { Database } from "@/lib/db/client";
import { listAppliedMigrations } from "@/lib/db/applied-migrations";
import { readWithCurrentSchema } from "@/lib/db/current-schema";
import { scriptsOf } from "@/lib/db/migrations";
import { explainRefusal } from "@/lib/db/outage";
import { classSite } from "@/lib/site/classes";
import { affectedExitCodes } from "./affected";

try {
  process.exitCode = await check(projectRoot(), environment());
} catch (error) {
  const reason = explainRefusal(error) ?? messageOf(error);
  console.error(`\n  ✗ The new version cannot use the site's settings or data. ${reason}\n`);
  process.exitCode = 1;
}

async function check(root: string, { database, backupSchedule }: Environment): Promise<number> {
  const applied = await listAppliedMigrations(database);
  if (applied.length === 0) {
    return process.argv[2] === "running"
      ? giveUp("The running site has another database. Use its DATA_DIR or DATABASE_URL.")
      : affectedExitCodes.none;
  }

  const known = scriptsOf(root, database.provider).map(({ name }) => name);
  const newer = applied.find((name) => !known.includes(name));
  if (newer) {
    throw new Error(
      `A later version has migrated the database (${newer}). To go back, stop the site, restore a backup from before that, and update again.`,
    );
  }
  const affected = await readWithCurrentSchema(root, database, root, (db) =>
    printAffected(db).catch((error: unknown) => giveUp(messageOf(error))),
  );

  // Even without a schedule, SQLite's file is copied before it is migrated.
  const hasWayBack = database.provider === "sqlite" || backupSchedule !== undefined;
  if (hasWayBack || known.every((name) => applied.includes(name))) return affected;
  console.log(
    "\n  ! The new version migrates the database, and the update makes no backup of it.\n    To be able to roll back, make one first (docs/operations.md#backup-restore-update).\n",
  );
  return affected === affectedExitCodes.none ? affectedExitCodes.some : affected;
}

async function printAffected(db: Database): Promise<number> {
  const affected = await listAffected({ ...(await classSite()), db });
  if (affected.length === 0) {
    console.log("  The new version affects no assignment, exam or saved code.");
    return affectedExitCodes.none;
  }

  const effect = affected.some(({ changesScores }) => changesScores)
    ? "changes scores, so tell the instructors first"
    : "changes no score";
  console.log(`\n  The new version affects this work. Publishing it ${effect}.\n`);
  for (const { heading, lines } of affected)
    console.log(`  ${[heading, ...lines].join("\n    - ")}\n`);
  return affectedExitCodes.some;
}

function giveUp(reason: string): number {
  console.error(`\n  ✗ Could not check whom the new version affects. ${reason}\n`);
  return affectedExitCodes.unknown;
}
