/** Deleted rows stay readable in SQLite's free pages, in its log, and in copies of the database. */
import { readdirSync, rmSync } from "node:fs";
import path from "node:path";
import { sqliteFile } from "./adapter";
import type { Database } from "./client";

/** What a migration, a restore or a replaced file adds to the database's name for its copy. */
const copyEnding = /^\.(before-(\d|restore)|log-of-another-file-)/;

/** Deletes the copies beside a SQLite database. */
export function deleteCopies(db: Database): void {
  if (db.$target.provider !== "sqlite") return;

  const { dir, base } = path.parse(sqliteFile(db.$target));
  for (const name of readdirSync(/* turbopackIgnore: true */ dir)) {
    if (name.startsWith(base) && copyEnding.test(name.slice(base.length)))
      rmSync(path.join(/* turbopackIgnore: true */ dir, name), { force: true });
  }
}

/** Leaves no deleted row in a SQLite database or its log. PostgreSQL's files are not ours. */
export async function purgeDeletedRows(db: Database): Promise<void> {
  // `secure_delete` would miss what earlier updates have left. The adapter then empties the log.
  if (db.$target.provider === "sqlite") await db.$executeRaw`VACUUM`;
}
