import { afterEach, expect, it, onTestFinished, vi } from "vitest";
import { onSqlite } from "@/tests/helpers/databases";
import { sqliteFile } from "./adapter";
import { outageOf } from "./outage";
import { sql } from "./sql";
import { SqliteConnection } from "./sqlite-connection";

const databases = onSqlite();
afterEach(() => void vi.useRealTimers());

async function openLocked() {
  const db = await databases.fresh();
  await db.rateLimit.count();
  const other = new SqliteConnection(sqliteFile(databases.target()));
  onTestFinished(() => other.close());
  other.execute("BEGIN IMMEDIATE");

  const row = (key: string) => ({ data: { key, count: 0, resetAt: new Date() } });
  const writes: Promise<unknown>[] = [
    db.rateLimit.create(row("alone")).then(),
    db.$transaction((tx) => tx.rateLimit.create(row("in a transaction"))),
    db.$sql.run(sql`UPDATE "RateLimit" SET "count" = "count" + 1`),
  ];
  return { db, other, writes };
}

it("reads go on while another program locks the file, and waiting writes follow it", async () => {
  vi.useFakeTimers({ toFake: ["performance"] });
  const attempts = vi.spyOn(SqliteConnection.prototype, "execute");
  onTestFinished(() => attempts.mockRestore());
  const { db, other, writes } = await openLocked();
  const refusals = () => attempts.mock.results.filter(({ type }) => type === "throw").length;

  await expect.poll(refusals, { timeout: 30_000 }).toBeGreaterThan(1);
  expect(await db.rateLimit.count()).toBe(0);
  other.execute("COMMIT");
  await Promise.all(writes);

  expect(other.execute(`SELECT count(*) FROM "RateLimit"`).rows).toEqual([[2]]);
});

it("a write gives up on a lock that lasts, as an outage, and leaves nothing behind", async () => {
  vi.useFakeTimers({ toFake: ["performance"] });
  const { db, other, writes } = await openLocked();
  const clock = setInterval(() => vi.advanceTimersByTime(1_000), 1);

  const outcomes = await Promise.all(writes.map((write) => write.catch(outageOf)));
  clearInterval(clock);
  other.execute("COMMIT");
  await db.rateLimit.create({ data: { key: "later", count: 0, resetAt: new Date() } });

  expect(outcomes).toEqual(Array(3).fill("database-broken"));
  expect(other.execute(`SELECT "key" FROM "RateLimit"`).rows).toEqual([["later"]]);
});
