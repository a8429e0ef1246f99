/** Connections to PostgreSQL that fall silent, as when a standby takes over from a dead machine. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { connect } from "@/lib/db/adapter";
import { openDatabase } from "@/lib/db/client";
import { migrate } from "@/lib/db/migrate";
import { outageOf } from "@/lib/db/outage";
import { ask } from "@/lib/db/postgresql";
import { sql } from "@/lib/db/sql";
import { pgBossDispatcher } from "@/lib/progress/dispatch";
import { startGradingQueue } from "@/lib/progress/queue";
import { submit } from "@/lib/progress/submissions";
import { gradeKey, lab, person, reportOf } from "@/lib/progress/testing";
import { privateCa, opensslMissing } from "../helpers/certificates";
import { root } from "../helpers/databases";
import { pgbouncerMissing, startPgBouncer } from "../helpers/pgbouncer";
import {
  postgresBinaries,
  postgresMissing,
  type PostgresServer,
  startPostgres,
} from "../helpers/postgres";
import { startSilentRelay } from "../helpers/silent-relay";

vi.mock("@/lib/db/silent-connections", async (original) => ({
  ...(await original<object>()),
  answerMs: 1_500,
}));

const missing = (postgresBinaries() ? opensslMissing : postgresMissing) ?? pgbouncerMissing;
const input = { files: { "queue.ts": "// mine" } };
const patiently = { timeout: 60_000 };

describe.skipIf(missing)(`a failover${missing ? `: skipped, ${missing}` : ""}`, () => {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile-failover-"));
  const warned = vi.spyOn(console, "warn").mockImplementation(() => undefined);
  let server: PostgresServer;
  let count = 0;
  beforeAll(async () => {
    const { cert, key } = privateCa(folder);
    server = await startPostgres({
      "server.crt": cert,
      "server.key": key,
      "postgresql.auto.conf": "ssl = on",
    });
    await migrate(root, { provider: "postgresql", url: server.createDatabase("prepared") });
  });
  afterAll(async () => {
    warned.mockRestore();
    await server?.stop();
    rmSync(folder, { recursive: true });
  });

  /** A database, with one client behind the relay, and one that reaches it directly. */
  async function openSite(route: string) {
    const directUrl = server.createDatabase(`site_${++count}`, "prepared");
    const bouncer = route === "PgBouncer" ? await startPgBouncer(directUrl) : undefined;
    const relay = await startSilentRelay(bouncer?.url ?? directUrl);
    const url = relay.url + (route === "TLS" ? "?sslmode=require&uselibpqcompat=true" : "");
    const target = { provider: "postgresql", url } as const;
    const db = openDatabase(target);
    const direct = openDatabase({ ...target, url: directUrl });
    onTestFinished(async () => {
      relay.close();
      await Promise.all([db.$disconnect(), direct.$disconnect()]);
      await bouncer?.stop();
    });
    return { relay, target, db, direct };
  }

  describe.each(["a direct connection", "TLS", "PgBouncer"])("with %s", (route) => {
    it("fails a lost transaction as an outage, frees its rows, and uses a new connection next", async () => {
      const { relay, db, direct } = await openSite(route);
      const { id } = await person(direct);
      const rename = (name: string) => ({ where: { id }, data: { name } });

      const lost = db.$transaction(async (tx) => {
        await tx.user.update(rename("Lost"));
        relay.silence();
        await tx.user.count();
      });

      expect(await lost.catch(outageOf)).toBe("database-broken");
      expect(warned).toHaveBeenCalledWith(expect.stringContaining("PostgreSQL has not answered"));
      expect(await db.user.count({ where: { name: "Lost" } })).toBe(0);
      expect((await db.user.update(rename("Next"))).name).toBe("Next");
    });

    it("lets a statement wait for a lock for longer than the timeout", async () => {
      const { db, direct } = await openSite(route);
      await db.user.count();
      let waiting: Promise<unknown> | undefined;

      await direct.$sql.transaction(async (tx) => {
        await tx.run(sql`LOCK TABLE "User"`);
        waiting = db.user.count().catch(String);
        await tx.run(sql`SELECT pg_sleep(4)::text`);
      });

      expect(await waiting).toBe(0);
    });
  });

  it("gives maintenance no timeout", async () => {
    const { relay, target, db } = await openSite("a direct connection");
    const maintenance = await connect(target, "maintenance");
    await db.user.count();
    relay.silence();
    const ended = vi.fn();
    const waiting = ask(maintenance, "SELECT 1").then(ended, ended);

    // Two ordinary queries time out in the meantime, one after the other.
    await expect(db.user.count()).rejects.toThrow("has not answered");
    relay.loseAnswerTo("COUNT");
    await expect(db.user.count()).rejects.toThrow("has not answered");

    expect(ended).not.toHaveBeenCalled();
    relay.close();
    await waiting;
    await maintenance.dispose();
  });

  it("stores a submission once if the answer to its commit is lost, and it is sent again", async () => {
    const { relay, db, direct } = await openSite("a direct connection");
    const viewer = await person(db);

    relay.loseAnswerTo("COMMIT");
    expect(await submit(db, viewer, lab, input).catch(outageOf)).toBe("database-broken");
    const { id } = await submit(db, viewer, lab, input);

    expect(await direct.submission.findMany({ select: { id: true } })).toEqual([{ id }]);
  });

  it.each([
    ["fetching its job", "SKIP LOCKED"],
    ["claiming it", `SET "status" = 'running'`],
    ["storing its grade", `INSERT INTO "Grade"`],
    ["committing its grade", "COMMIT"],
  ])("grades a submission once if the answer to %s is lost", async (_, statement) => {
    const { relay, target, db, direct } = await openSite("a direct connection");
    const dispatcher = await pgBossDispatcher(db, target.url);
    await submit(direct, await person(direct), lab, input);
    warned.mockClear();

    relay.loseAnswerTo(statement);
    const queue = await startGradingQueue({
      db,
      dispatcher,
      gradeKey,
      concurrency: 1,
      leaseMs: 3_000,
      pollMs: 100,
      log: () => undefined,
      grade: async (job) => reportOf(job),
    });
    await expect.poll(() => queue.waitingMs(), patiently).toBeGreaterThan(1_000);
    await expect.poll(() => direct.labPass.count(), patiently).toBe(1);
    await queue.close();

    expect(warned).toHaveBeenCalledWith(expect.stringContaining("PostgreSQL has not answered"));
    expect(await direct.grade.count()).toBe(1);
    expect(queue.waitingMs()).toBe(0);
  });
});
