import { createReadStream, createWriteStream, mkdtempSync, rmSync } from "node:fs";
import path from "node:path";
import { backup } from "./backup";
import { type Database, type DatabaseTarget, openDatabase } from "./client";
import { migrate } from "./migrate";
import { appliedMigrations, scriptsOf } from "./migrations";
import { restore } from "./restore";
import { openSession } from "./session";

/**
 * Lets a new release read a running site's data without migrating it. If the database lacks a
 * migration, `read` gets a migrated copy, which is kept below `scratch` until it has finished.
 */
export async function readWithCurrentSchema<Value>(
  root: string,
  target: DatabaseTarget,
  scratch: string,
  read: (db: Database) => Promise<Value>,
): Promise<Value> {
  const readFrom = (source: DatabaseTarget): Promise<Value> => {
    const db = openDatabase(source);
    return read(db).finally(() => db.$disconnect());
  };
  const session = await openSession(target, "read");
  const applied = await appliedMigrations(session).finally(() => session.end(false));
  if (scriptsOf(root, target.provider).every(({ name }) => applied.includes(name)))
    return readFrom(target);

  const folder = mkdtempSync(path.join(scratch, "data-copy-"));
  try {
    const file = path.join(folder, "backup");
    const copy = { provider: "sqlite", url: `file:${path.join(folder, "copy.db")}` } as const;
    const unused = "a copy does not need the secrets of the site";
    const about = { product: "copy", secrets: { session: unused, grade: unused } };
    await backup(root, target, about, createWriteStream(file));
    await restore(root, copy, folder, createReadStream(file));
    await migrate(root, copy);
    return await readFrom(copy);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
