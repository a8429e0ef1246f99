import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import { json } from "node:stream/consumers";
import { loadSqlite, SqliteConnection } from "@/lib/db/sqlite-connection";
import type { Item } from "@/lib/progress/item-versions";
import { endCompressed } from "@/lib/server/encoding";

/** A server that only stores batches of items in a new SQLite file, and returns them by their number. */
export async function createFloorServer(file: string): Promise<Server> {
  await loadSqlite();
  const db = new SqliteConnection(file);
  db.executeScript(`PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL;
    CREATE TABLE items (batch INTEGER, key TEXT, text TEXT, PRIMARY KEY (batch, key))`);
  let batches = 0;

  function store(items: readonly Item[]): void {
    db.execute("BEGIN");
    for (const { key, text } of items)
      db.execute("INSERT INTO items VALUES (?, ?, ?)", [batches, key, text]);
    db.execute("COMMIT");
    batches++;
  }

  function read(batch: number): object[] {
    const { rows } = db.execute("SELECT key, text FROM items WHERE batch = ?", [batch]);
    return rows.map(([key, text]) => ({ key, text }));
  }

  async function respond(request: IncomingMessage, response: ServerResponse): Promise<void> {
    if (request.method === "POST") store((await json(request)) as Item[]);
    const batch = /^\/items\/(\d+)$/.exec(request.url ?? "")?.[1];
    await endCompressed(request, response, JSON.stringify(batch ? read(Number(batch)) : []));
  }

  return createServer((request, response) => void respond(request, response)).on("close", () =>
    db.close(),
  );
}
