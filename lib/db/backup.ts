import { existsSync } from "node:fs";
import { Readable, type Writable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { createGzip } from "node:zlib";
import { type DatabaseTarget, sqliteFile } from "./adapter";
import { chunkSize, encode, type Header, type Part } from "./backup-file";
import { holdDatabase, whileUnused } from "./lock";
import { appliedMigrations, tableNames } from "./migrations";
import { openSession, type Session } from "./session";
import { readTime } from "./time";
import { closeLog, openLog } from "./wal";

/** No site has started on this database. */
export class NothingToBackUp extends Error {}

/**
 * Streams a consistent snapshot of the site's data to `output`, in constant memory. The site may
 * keep running.
 */
export async function backup(
  root: string,
  target: DatabaseTarget,
  about: Pick<Header, "product" | "secrets">,
  output: Writable,
): Promise<void> {
  await withSnapshot(root, target, async (session, tables) => {
    const accounts = (await queryOldestAccounts(session)).map(({ id }) => id);
    const migrations = await appliedMigrations(session);
    const chunks = encode(
      { ...about, made: new Date().toISOString(), migrations, accounts },
      contentsOf(session, tables),
    );
    await pipeline(Readable.from(chunks, { objectMode: false }), createGzip({ chunkSize }), output);
  });
}

export interface AccountMark {
  readonly id: string;
  readonly createdAt: Date;
}

/** Enough that one of them outlasts the deletions between two backups. */
export const oldestAccountCount = 100;

/** The accounts that a backup made now would name. The database may have any release's schema. */
export function readOldestAccounts(root: string, target: DatabaseTarget): Promise<AccountMark[]> {
  return withSnapshot(root, target, queryOldestAccounts);
}

async function queryOldestAccounts(session: Session): Promise<AccountMark[]> {
  const rows = await session.query(
    `SELECT "id", "createdAt" FROM "User" ORDER BY "createdAt", "id" LIMIT ${oldestAccountCount}`,
  );
  return rows.map(([id, at]) => ({ id: String(id), createdAt: readTime(at as string | number) }));
}

type Tables = Awaited<ReturnType<Session["tables"]>>;

async function withSnapshot<Result>(
  root: string,
  target: DatabaseTarget,
  read: (session: Session, tables: Tables) => Promise<Result>,
): Promise<Result> {
  if (target.provider === "sqlite") {
    const file = sqliteFile(target);
    if (!existsSync(file))
      throw new NothingToBackUp(`There is nothing to back up yet: no database at ${file}.`);
    // Recovers the writes that a killed server left in the write-ahead log.
    await whileUnused(target, async () => {
      openLog(file);
      closeLog(file);
    });
  }
  const release = await holdDatabase(target);
  const session = await openSession(target, "read");
  try {
    const tables = await session.tables(tableNames(root));
    if (tables.size === 0)
      throw new NothingToBackUp("There is nothing to back up yet: the database is empty.");
    return await read(session, tables);
  } finally {
    await session.end(false);
    await release();
  }
}

async function* contentsOf(session: Session, tables: Tables): AsyncGenerator<Part> {
  for (const [table, columns] of tables) {
    yield { table, columns };
    // Heartbeats describe running processes, which a restore does not bring back.
    if (table === "SiteProcess") continue;
    for await (const rows of session.rows(table, columns)) yield { rows };
  }
}
