/** The admin pages' actions, as commands. They work whether or not the site is running. */
import { existsSync } from "node:fs";
import { tmpdir } from "node:os";
import { migrateIfIntact } from "@/lib/admin/damaged-database";
import { environment, projectRoot } from "@/lib/config";
import { messageOf } from "@/lib/contract/message-of";
import { closeDatabase, database } from "@/lib/db";
import { sqliteFile } from "@/lib/db/adapter";
import { readWithCurrentSchema } from "@/lib/db/current-schema";
import { logAsideWarning, logMissingWarning } from "@/lib/db/wal";
import { type Command, commands, type Name, type Options, UsageError } from "./commands";

export async function runAdmin(name: Name, args: string[], options: Options): Promise<void> {
  try {
    console.log(await run(commands[name], args, options).finally(closeDatabase));
  } catch (error) {
    console.error(`\n  ✗ ${messageOf(error)}\n`);
    process.exitCode = error instanceof UsageError ? 2 : 1;
  }
}

async function run(command: Command, args: string[], options: Options): Promise<string> {
  const env = environment();
  if (options.mail && !env.SMTP_URL)
    throw new UsageError("--mail needs SMTP_URL. Leave it out to print the link.");
  if (env.database.provider === "sqlite" && !existsSync(sqliteFile(env.database))) {
    throw new Error(
      `There is no database at ${sqliteFile(env.database)}. Use the site's DATA_DIR or DATABASE_URL, or start the site once.`,
    );
  }
  const { applied, backup, isBehind, logAside, logMissing } = await migrateIfIntact(env, {
    upgrade: command.reports ? "never" : "unless-in-use",
  });
  if (logMissing) console.error(`\n  ${logMissingWarning}\n`);
  if (logAside) console.error(`\n  ${logAsideWarning(logAside)}\n`);
  if (applied.length > 0) {
    console.error(
      `  The database has been migrated to this version.${backup ? ` Its earlier state is in ${backup}.` : ""}`,
    );
  }
  const context = { ...options, db: database(), env };
  if (!isBehind) return command.run(context, ...args);
  console.error(
    "  The database is still that of an earlier version. An update or the next start migrates it.",
  );
  // Most reports need nothing that a migration has added. The others read a migrated copy.
  return command
    .run(context, ...args)
    .catch(() =>
      readWithCurrentSchema(projectRoot(), env.database, tmpdir(), (db) =>
        command.run({ ...context, db, original: context.db }, ...args),
      ),
    );
}
