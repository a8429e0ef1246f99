import { spawn } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, existsSync, mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import * as fc from "fast-check";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { root } from "@/scripts/launcher/root.mjs";
import { SqliteAdapter } from "./sqlite-adapter";
import { loadSqlite, SqliteConnection } from "./sqlite-connection";
import { closeLog, lacksLog, openLog, renewLog, checkpointMs } from "./wal";

await loadSqlite();

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), "reconcile log "));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));
const inFolder = (name: string) => path.join(folder, name);

/** A database file with one table of numbers, and its raw connection. */
function numbers(file: string) {
  const client = new SqliteConnection(file);
  for (const sql of [
    "PRAGMA journal_mode = WAL",
    "PRAGMA synchronous = OFF",
    "CREATE TABLE IF NOT EXISTS n (n INTEGER PRIMARY KEY, filling TEXT)",
  ])
    client.execute(sql);
  return client;
}

function content(file: string): number[] {
  const client = new SqliteConnection(file);
  const { rows } = client.execute("SELECT n FROM n ORDER BY n");
  expect(client.execute("PRAGMA integrity_check").rows[0]?.[0]).toBe("ok");
  client.close();
  return rows.map((row) => Number(row[0]));
}

/** What a crash leaves: both files as they are on the disk. */
function crash(file: string, as: string): void {
  for (const end of ["", "-wal"]) if (existsSync(file + end)) copyFileSync(file + end, as + end);
}

describe("a crashed database's log", () => {
  it("is used with its own file, and put aside when a copy from any earlier moment was put there", async () => {
    const step = fc.constantFrom("write", "write", "write much", "renew", "written back", "copy");
    await fc.assert(
      fc.property(fc.array(step, { minLength: 1, maxLength: 14 }), (steps) => {
        const run = mkdtempSync(inFolder("run-"));
        const file = path.join(run, "a.db");
        const client = numbers(file);
        openLog(file);
        let last = 0;
        const copies: { file: string; last: number }[] = [];
        for (const [index, what] of steps.entries()) {
          if (what === "write") client.execute(`INSERT INTO n VALUES (${++last}, 'x')`);
          if (what === "write much")
            client.execute(`INSERT INTO n VALUES (${++last}, hex(zeroblob(9000)))`);
          if (what === "renew") renewLog(client, "PASSIVE");
          if (what === "written back") client.execute("PRAGMA wal_checkpoint(PASSIVE)");
          if (what === "copy") {
            copies.push({ file: path.join(run, `copy-${index}`), last });
            client.execute(`VACUUM INTO '${copies.at(-1)?.file}'`);
          }
        }
        const all = (count: number) => Array.from({ length: count }, (_, n) => n + 1);
        const crashed = path.join(run, "crashed.db");
        crash(file, crashed);
        expect(openLog(crashed)).toBeUndefined();
        expect(content(crashed)).toEqual(all(last));
        // A program that writes the log back in its own way leaves the next one without a mark.
        for (const copy of steps.includes("written back") ? [] : copies) {
          const restored = `${copy.file}-restored.db`;
          crash(file, restored);
          copyFileSync(copy.file, restored);
          const aside = openLog(restored);
          expect(aside && existsSync(aside)).toBe(true);
          expect(content(restored)).toEqual(all(copy.last));
        }
        client.close();
      }),
      { seed: 7, numRuns: 12 },
    );
  });

  it("without a mark, as an earlier version left it, is used", () => {
    const client = numbers(inFolder("a.db"));
    client.execute("INSERT INTO n VALUES (1, 'x')");
    crash(inFolder("a.db"), inFolder("b.db"));
    expect(openLog(inFolder("b.db"))).toBeUndefined();
    expect(content(inFolder("b.db"))).toEqual([1]);
    client.close();
  });

  it("without a mark is put aside when it would damage the file", () => {
    const client = numbers(inFolder("a.db"));
    for (let n = 1; n <= 40; n += 1)
      client.execute(`INSERT INTO n VALUES (${n}, hex(zeroblob(3000)))`);
    // The copy has no gaps: the same rows are on other pages there.
    client.execute("DELETE FROM n WHERE n <= 20");
    client.execute(`VACUUM INTO '${inFolder("copy.db")}'`);
    client.execute("PRAGMA wal_checkpoint(TRUNCATE)");
    client.execute("INSERT INTO n VALUES (41, hex(zeroblob(3000)))");
    crash(inFolder("a.db"), inFolder("b.db"));
    copyFileSync(inFolder("copy.db"), inFolder("b.db"));
    expect(openLog(inFolder("b.db"))).toBeDefined();
    expect(content(inFolder("b.db"))).toHaveLength(20);
    client.close();
  });

  it("is kept when the file it belongs to is gone", () => {
    openLog(inFolder("a.db"));
    crash(inFolder("a.db"), inFolder("b.db"));
    rmSync(inFolder("b.db"));
    expect(openLog(inFolder("b.db"))).toBeDefined();
  });
});

it("closing leaves everything in the one file", () => {
  const client = numbers(inFolder("a.db"));
  openLog(inFolder("a.db"));
  client.execute("INSERT INTO n VALUES (1, 'x')");
  client.close();
  closeLog(inFolder("a.db"));
  copyFileSync(inFolder("a.db"), inFolder("alone.db"));
  expect(lacksLog(inFolder("alone.db"))).toBe(false);
  expect(content(inFolder("alone.db"))).toEqual([1]);
  expect(statSync(inFolder("a.db-wal"), { throwIfNoEntry: false })?.size ?? 0).toBe(0);
});

it("the site's connection writes a long log back by itself, and what a killed process had acknowledged is there", async () => {
  const adapter = await new SqliteAdapter(`file:${inFolder("a.db")}`).connect();
  const run = (sql: string) => adapter.executeRaw({ sql, args: [], argTypes: [] });
  openLog(inFolder("a.db"));
  await run("CREATE TABLE n (n INTEGER PRIMARY KEY, filling TEXT)");
  for (let n = 1; n <= 12; n += 1) {
    const transaction = await adapter.startTransaction();
    await transaction.executeRaw({
      sql: `INSERT INTO n VALUES (${n}, hex(zeroblob(400000)))`,
      args: [],
      argTypes: [],
    });
    await transaction.commit();
  }
  expect(statSync(inFolder("a.db")).size).toBeGreaterThan(4_000_000);
  expect(statSync(inFolder("a.db-wal")).size).toBeLessThan(5_500_000);
  crash(inFolder("a.db"), inFolder("b.db"));
  expect(openLog(inFolder("b.db"))).toBeUndefined();
  expect(content(inFolder("b.db"))).toHaveLength(12);
  await adapter.dispose();
});

it("a copy of a running site's file has what was written a few seconds ago, and is recognized as such a copy", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const adapter = await new SqliteAdapter(`file:${inFolder("a.db")}`).connect();
  const statement = (sql: string) => ({ sql, args: [], argTypes: [] });
  const copy = (name: string) => {
    copyFileSync(inFolder("a.db"), inFolder(name));
    expect(lacksLog(inFolder(name))).toBe(true);
    return content(inFolder(name));
  };
  openLog(inFolder("a.db"));
  await adapter.executeRaw(statement("CREATE TABLE n (n INTEGER PRIMARY KEY)"));
  await adapter.executeRaw(statement("INSERT INTO n VALUES (1)"));
  vi.advanceTimersByTime(checkpointMs);
  expect(copy("first.db")).toEqual([1]);

  // A transaction that is open at that moment is left alone.
  await adapter.executeRaw(statement("INSERT INTO n VALUES (2)"));
  const transaction = await adapter.startTransaction();
  await transaction.executeRaw(statement("INSERT INTO n VALUES (3)"));
  vi.advanceTimersByTime(checkpointMs);
  await transaction.rollback();
  vi.advanceTimersByTime(checkpointMs);
  expect(copy("second.db")).toEqual([1, 2]);
  expect(lacksLog(inFolder("a.db"))).toBe(false);
  await adapter.dispose();
  expect(vi.getTimerCount()).toBe(0);
});

it("no connection checkpoints while another process does, and a killed process leaves no lock", async () => {
  const file = inFolder("a.db");
  const plain = numbers(file);
  openLog(file);
  const adapter = await new SqliteAdapter(`file:${file}`).connect();
  const helper = path.join(root, "tests/helpers/checkpointing-process.ts");
  const other = spawn(process.execPath, ["--import", "tsx", helper, file], {
    cwd: root,
    stdio: ["ignore", "pipe", "inherit"],
  });
  onTestFinished(() => void other.kill("SIGKILL"));
  await once(other.stdout, "data");
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());

  const { size } = statSync(file);
  // Each row makes the log long enough for SQLite's automatic checkpoint, and for ours.
  const insert = (n: number) => `INSERT INTO n VALUES (${n}, hex(zeroblob(2200000)))`;
  plain.execute(insert(1));
  await adapter.executeRaw({ sql: insert(2), args: [], argTypes: [] });
  vi.advanceTimersByTime(checkpointMs);
  closeLog(file, 0);
  expect(statSync(file).size).toBe(size);

  other.kill("SIGKILL");
  await once(other, "exit");
  vi.advanceTimersByTime(checkpointMs);
  copyFileSync(file, inFolder("alone.db"));
  expect(content(inFolder("alone.db"))).toEqual([1, 2]);
  // This process has released the lock too.
  closeLog(file, 0);
  expect(statSync(`${file}-wal`).size).toBe(0);
  plain.close();
  await adapter.dispose();
});
