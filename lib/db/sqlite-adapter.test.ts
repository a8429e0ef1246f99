import type * as files from "node:fs";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeEach, expect, it, vi } from "vitest";
import { SqliteAdapter } from "./sqlite-adapter";

const folder = mkdtempSync(path.join(tmpdir(), "reconcile-adapter-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** The files that were opened to be flushed, those that are still open, and the flushes that have ended. */
const disk = vi.hoisted(() => ({ opened: [] as string[], open: 0, flushes: 0 }));
vi.mock("node:fs", async (original) => ({
  ...(await original<typeof files>()),
  openSync(file: string) {
    disk.opened.push(path.basename(file));
    return ++disk.open;
  },
  closeSync: () => void (disk.open -= 1),
  fdatasync(_file: number, done: () => void) {
    setImmediate(() => {
      disk.flushes += 1;
      done();
    });
  },
}));
beforeEach(() => void (disk.flushes = 0));

const statement = (sql: string) => ({ sql, args: [], argTypes: [] });

it("a write is answered when the log is on the disk, a read at once", async () => {
  const database = await new SqliteAdapter(`file:${path.join(folder, "a.db")}`).connect();
  await database.executeScript("CREATE TABLE t (a)");
  expect(disk.opened).toEqual(["a.db-wal"]);
  expect(disk.flushes).toBe(1);
  await database.executeRaw(statement("INSERT INTO t VALUES (1)"));
  expect(disk.flushes).toBe(2);
  await database.queryRaw(statement("INSERT INTO t VALUES (2) RETURNING a"));
  expect(disk.flushes).toBe(3);
  await database.queryRaw(statement("SELECT a FROM t"));
  expect(disk.flushes).toBe(3);

  const transaction = await database.startTransaction();
  await transaction.executeRaw(statement("INSERT INTO t VALUES (3)"));
  expect(disk.flushes).toBe(3);
  await transaction.commit();
  expect(disk.flushes).toBe(4);
  expect(disk.open).toBe(0);
  await database.dispose();
});

it("writes at the same moment share a flush", async () => {
  const database = await new SqliteAdapter(`file:${path.join(folder, "b.db")}`).connect();
  await database.executeScript("CREATE TABLE t (a)");
  disk.flushes = 0;
  const many = Array.from({ length: 20 }, () =>
    database.executeRaw(statement("INSERT INTO t VALUES (1)")),
  );
  await Promise.all(many);
  expect(disk.flushes).toBeLessThan(10);
  await database.dispose();
});
