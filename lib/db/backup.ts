import { existsSync } from "node:fs";
import { Readable, type Writable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { createGzip } from "node:zlib";
import { type DatabaseTarget, sqliteFile } from "./adapter";
import { encode, type Header, type TableLine } from "./backup-file";
import { holdDatabase, whileUnused } from "./lock";
import { appliedMigrations, tableNames } from "./migrations";
import { openSession, type Session, type Value } from "./session";
import { closeLog, openLog } from "./wal";

/** Each chunk waits for the thread pool and the event loop, which is slow on a busy site. */
const chunkSize = 256 * 1024;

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
    const migrations = await appliedMigrations(session);
    const lines = encode(
      { ...about, made: new Date().toISOString(), migrations },
      contentsOf(session, tables),
    );
    await pipeline(
      Readable.from(joinIntoChunks(lines), { objectMode: false }),
      createGzip({ chunkSize }),
      output,
    );
  } finally {
    await session.end(false);
    await release();
  }
}

async function* contentsOf(
  session: Session,
  tables: Awaited<ReturnType<Session["tables"]>>,
): AsyncGenerator<TableLine | readonly Value[]> {
  for (const [table, columns] of tables) {
    yield { table, columns };
    // Heartbeats describe running processes, which a restore does not bring back.
    if (table === "SiteProcess") continue;
    for await (const rows of session.rows(table, columns)) yield* rows;
  }
}

async function* joinIntoChunks(lines: AsyncIterable<string>): AsyncGenerator<string> {
  let chunk = "";
  for await (const line of lines) {
    chunk += line;
    if (chunk.length < chunkSize) continue;
    yield chunk;
    chunk = "";
  }
  yield chunk;
}
