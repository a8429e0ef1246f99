import { existsSync, mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import Database from "libsql";
import { expect, it, onTestFinished, vi } from "vitest";
import { loadSqlite, releaseClosedFiles, SqliteConnection } from "./sqlite-connection";

await loadSqlite();

function connect(file = ":memory:"): SqliteConnection {
  const connection = new SqliteConnection(file, 0);
  onTestFinished(() => connection.close());
  connection.executeScript("CREATE TABLE IF NOT EXISTS t (a INTEGER UNIQUE)");
  return connection;
}

it("prepares a statement once, and keeps only those in recent use", () => {
  const db = connect();
  const prepare = vi.spyOn(Database.prototype, "prepare");
  onTestFinished(() => prepare.mockRestore());
  const times = (sql: string) => prepare.mock.calls.filter(([text]) => text === sql).length;
  for (let n = 0; n < 300; n++) {
    expect(db.execute("INSERT INTO t VALUES (?)", [n]).rowsAffected).toBe(1);
    expect(db.execute(`SELECT a FROM t WHERE a = ${n}`).rows).toEqual([[n]]);
  }
  db.execute("SELECT a FROM t WHERE a = 0");
  expect(times("INSERT INTO t VALUES (?)")).toBe(1);
  expect(times("SELECT a FROM t WHERE a = 0")).toBe(2);
});

it("sees the columns that a migration adds", () => {
  const db = connect();
  db.execute("SELECT * FROM t");
  db.execute("ALTER TABLE t ADD b TEXT");
  expect(db.execute("SELECT * FROM t").columns).toEqual(["a", "b"]);
  db.executeScript("ALTER TABLE t ADD c TEXT");
  expect(db.execute("SELECT * FROM t").columnTypes).toEqual(["INTEGER", "TEXT", "TEXT"]);
});

it("names the code of a failure, and goes on afterwards", () => {
  const db = connect();
  const insert = (value: unknown) => db.execute("INSERT INTO t VALUES (?) RETURNING a", [value]);
  insert(true);
  expect(() => insert(1)).toThrow(/^SQLITE_CONSTRAINT_UNIQUE: /);
  for (const value of [undefined, NaN, {}]) expect(() => insert(value)).toThrow(TypeError);
  expect(insert(2).rows).toEqual([[2]]);
  expect(() => insert(2n ** 60n)).toThrow(RangeError);
});

it("commits what comes after a write that found the database busy", () => {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile-connection-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = path.join(folder, "a.db");
  const one = connect(file);
  const other = connect(file);
  one.execute("PRAGMA journal_mode = WAL");
  other.execute("BEGIN IMMEDIATE");
  other.execute("INSERT INTO t VALUES (1)");
  expect(one.execute("SELECT a FROM t").rows).toEqual([]);
  for (const write of [
    "BEGIN IMMEDIATE",
    "DELETE FROM t",
    "DELETE FROM t RETURNING a",
    "PRAGMA user_version = 1",
  ])
    expect(() => one.execute(write)).toThrow(/^SQLITE_BUSY/);
  other.execute("COMMIT");
  one.execute("INSERT INTO t VALUES (0)");
  expect(other.execute("SELECT a FROM t ORDER BY a").rows).toEqual([[0], [1]]);
  one.execute("BEGIN IMMEDIATE");
  one.execute("INSERT INTO t VALUES (2)");
  one.execute("COMMIT");
  other.execute("INSERT INTO t VALUES (3)");
  expect(one.execute("SELECT a FROM t ORDER BY a").rows).toEqual([[0], [1], [2], [3]]);
});

it("lets go of its file on request, which Windows needs before it renames one", async () => {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile release "));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const connection = new SqliteConnection(path.join(folder, "a.db"));
  connection.execute("PRAGMA journal_mode = WAL");
  connection.execute("CREATE TABLE t (a)");
  connection.execute("SELECT a FROM t");
  connection.close();
  await releaseClosedFiles();
  // SQLite deletes the log when it really closes the database.
  expect(existsSync(path.join(folder, "a.db-wal"))).toBe(false);
});

it.skipIf(process.platform === "win32")("creates files that only their owner can read", () => {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile-private-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = path.join(folder, "test.db");
  connect(file).executeScript("PRAGMA journal_mode = WAL; INSERT INTO t VALUES (1)");
  expect([file, `${file}-wal`].map((each) => statSync(each).mode & 0o077)).toEqual([0, 0]);
});
