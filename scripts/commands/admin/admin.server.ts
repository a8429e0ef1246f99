/** What the admin pages do, as commands. They work whether or not the site is running. */
import { existsSync } from "node:fs";
import { environment } from "@/lib/config";
import { sqliteFile } from "@/lib/db/adapter";
import { logMissingWarning } from "@/lib/db/wal";
import { parseCommand, usage, UsageError } from "./commands";
import { closeDatabase, database, migrateDatabase } from "@/lib/db";

const args = process.argv.slice(2);
try {
  if (args.length === 0 || args.includes("--help") || args[0] === "help") console.log(usage);
  else {
    const run = parseCommand(args);
    const env = environment();
    if (env.database.provider === "sqlite" && !existsSync(sqliteFile(env.database)))
      throw new Error(
        `There is no database at ${sqliteFile(env.database)}. Use the site's DATA_DIR or DATABASE_URL, or start the site once.`,
      );
    if ((await migrateDatabase()).logMissing) console.error(`\n  ${logMissingWarning}\n`);
    console.log(await run(database(), env).finally(closeDatabase));
  }
} catch (error) {
  console.error(`\n  ✗ ${error instanceof Error ? error.message : String(error)}\n`);
  process.exitCode = error instanceof UsageError ? 2 : 1;
}
