/** PostgreSQL as universities and clouds provide it: few rights, a schema of one's own, TLS, a pooler. */
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { PassThrough, Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { joinSite } from "@/lib/admin/processes";
import { ensureSecrets } from "@/lib/config/secrets";
import { backup } from "@/lib/db/backup";
import { type DatabaseTarget, openDatabase } from "@/lib/db/client";
import { whileUnused, withMigrationLock } from "@/lib/db/lock";
import { migrate } from "@/lib/db/migrate";
import { explainRefusal, outageOf } from "@/lib/db/outage";
import { ask, connectPostgresql } from "@/lib/db/postgresql";
import { finishRestore, restore } from "@/lib/db/restore";
import { claimSubmission } from "@/lib/progress/claim";
import { pgBossDispatcher } from "@/lib/progress/dispatch";
import { recordGrade } from "@/lib/progress/record";
import { getSubmission, submit } from "@/lib/progress/submissions";
import { gradeKey, lab, person, reportOf } from "@/lib/progress/testing";
import { opensslMissing, privateCa } from "../helpers/certificates";
import { root } from "../helpers/databases";
import { pgbouncerMissing, startPgBouncer } from "../helpers/pgbouncer";
import {
  postgresBinaries,
  postgresMissing,
  type PostgresServer,
  startPostgres,
} from "../helpers/postgres";

const missing = postgresBinaries() ? opensslMissing : postgresMissing;
const secrets = { session: "s".repeat(40), grade: gradeKey };
const at = (url: string): DatabaseTarget => ({ provider: "postgresql", url });
const explained = (error: Error) => explainRefusal(error) ?? error.message;

describe.skipIf(missing)(`hosted PostgreSQL${missing ? `: skipped, ${missing}` : ""}`, () => {
  let folder: string;
  let server: PostgresServer;
  beforeAll(async () => {
    folder = mkdtempSync(path.join(tmpdir(), "reconcile hosted "));
    const { cert, key } = privateCa(folder);
    server = await startPostgres({
      "server.crt": cert,
      "server.key": key,
      "postgresql.auto.conf": "ssl = on",
      "pg_hba.conf": "hostnossl tls all all reject\nhost all all all trust",
    });
  });
  afterAll(async () => {
    await server?.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  /** A database that belongs to somebody else, and a user of the same name who may do nothing in it but connect. */
  function guest(name: string) {
    const url = server.createDatabase(name).replace("//test@", `//${name}@`);
    const asOwner = (sql: string) => server.sql(name, sql);
    asOwner(`CREATE ROLE ${name} LOGIN; REVOKE CREATE ON SCHEMA public FROM PUBLIC`);
    return { target: at(url), asOwner };
  }

  /** A copy of the project with one more migration. */
  function laterVersion(sql: string): string {
    const copy = mkdtempSync(path.join(folder, "version "));
    cpSync(path.join(root, "prisma"), path.join(copy, "prisma"), { recursive: true });
    symlinkSync(path.join(root, "node_modules"), path.join(copy, "node_modules"));
    const migration = path.join(copy, "prisma/migrations/postgresql/29990101000000_later");
    mkdirSync(migration);
    writeFileSync(path.join(migration, "migration.sql"), sql);
    return copy;
  }

  /** Uses Prisma's client and the prepared statements, from several connections at once. */
  async function passLabs(target: DatabaseTarget): Promise<void> {
    const db = openDatabase(target);
    try {
      const people = await Promise.all([1, 2, 3, 4].map(() => person(db)));
      const files = { "queue.ts": "// mine" };
      const sent = await Promise.all(people.map((viewer) => submit(db, viewer, lab, { files })));
      for (let job; (job = await claimSubmission(db, "test/1/a/0", 60_000));)
        await recordGrade(db, gradeKey, job, reportOf(job));
      for (const [index, viewer] of people.entries()) {
        expect(await getSubmission(db, viewer, gradeKey, sent[index]?.id ?? "")).toMatchObject({
          verdict: "passed",
        });
      }
    } finally {
      await db.$disconnect();
    }
  }

  async function backUpAndRestore(from: DatabaseTarget, to = from) {
    const file = new PassThrough();
    const [bytes] = await Promise.all([
      buffer(file),
      backup(root, from, { product: "1", secrets }, file),
    ]);
    const dataDir = mkdtempSync(path.join(folder, "data "));
    const { tables, before } = await restore(root, to, dataDir, Readable.from([bytes]));
    expect(tables.get("LabPass")?.rows).toBe(4);
    expect(ensureSecrets(dataDir)).toEqual(secrets);
    return before;
  }

  it("tells a user without rights what to ask for, and works with that, though it cannot create schemas", async () => {
    const { target, asOwner } = guest("few");
    const refusal = await migrate(root, target).catch(explained);
    const grant = "GRANT USAGE, CREATE ON SCHEMA public TO few;";
    expect(refusal).toContain(grant);
    asOwner(grant);
    await migrate(root, target);
    await passLabs(target);
    const kept = await backUpAndRestore(target);
    expect(
      asOwner(`SELECT count(*) FROM "${kept?.replace(/^the tables (.*)\*$/, "$1User")}"`),
    ).toBe("4");
    expect((await migrate(root, target)).applied).toEqual([]);

    const empty = guest("moved");
    empty.asOwner("GRANT ALL ON SCHEMA public TO moved");
    expect(await backUpAndRestore(target, empty.target)).toBeUndefined();

    // A restore that was killed before it committed must not change the secrets.
    const dataDir = mkdtempSync(path.join(folder, "data "));
    const own = ensureSecrets(dataDir);
    writeFileSync(
      path.join(dataDir, "secrets.json.restoring"),
      JSON.stringify({ id: "1", secrets }),
    );
    await finishRestore(target, dataDir);
    expect(ensureSecrets(dataDir)).toEqual(own);
    // One that was killed just after it committed must.
    const id = /\d+/.exec(kept ?? "")?.[0];
    writeFileSync(path.join(dataDir, "secrets.json.restoring"), JSON.stringify({ id, secrets }));
    await finishRestore(target, dataDir);
    expect(ensureSecrets(dataDir)).toEqual(secrets);

    const db = openDatabase(target);
    onTestFinished(() => db.$disconnect());
    await expect(pgBossDispatcher(db, target.url)).rejects.toThrow(
      /permission denied for database few.*\nSet QUEUE=embedded/,
    );

    // A restore by the database's owner notices the running site too.
    await joinSite(db, secrets, { role: "all", graders: 1 });
    const owner = at(target.url.replace("//few@", "//test@"));
    expect(await whileUnused(owner, async () => "unused")).toBeUndefined();
  });

  it("asks for a schema in a way that needs no superuser", async () => {
    const { target, asOwner } = guest("lodger");
    asOwner("DROP SCHEMA public; CREATE ROLE landlord; ALTER DATABASE lodger OWNER TO landlord");
    const refusal = String(await migrate(root, target).catch(explained));
    asOwner(`SET ROLE landlord; ${/owner run: (.+)/.exec(refusal)?.[1]}`);
    await migrate(root, target);
    await passLabs(target);
    await backUpAndRestore(target);
  });

  it("keeps a site in the user's own schema, beside other people's tables, through a restore and an update", async () => {
    const { target, asOwner } = guest("own");
    asOwner(`CREATE TABLE "User" (id int); GRANT CREATE ON SCHEMA public TO own`);
    await expect(migrate(root, target)).rejects.toThrow(/public already has tables \(User\)/);
    asOwner(`CREATE SCHEMA "Own Site" AUTHORIZATION own`);
    await expect(migrate(root, at(`${target.url}?schema=Own%20Site`))).rejects.toThrow(
      'ALTER ROLE own SET search_path = "Own Site";',
    );
    asOwner(`ALTER ROLE own SET search_path = "$user", "Own Site", public`);
    await migrate(root, target);
    await passLabs(target);
    // A schema that appears earlier in the search path must not hide the site.
    asOwner("CREATE SCHEMA own AUTHORIZATION own");
    await backUpAndRestore(target);
    const later = laterVersion('CREATE TABLE "Later" ("id" TEXT);');
    expect((await migrate(later, target)).applied).toEqual(["29990101000000_later"]);
    expect(asOwner(`SELECT count(*) FROM "Own Site"."Later"`)).toBe("0");
    expect(asOwner(`SELECT count(*) FROM "Own Site"."User"`)).toBe("4");
    expect(asOwner("SELECT tablename FROM pg_tables WHERE schemaname IN ('public', 'own')")).toBe(
      "User",
    );
  });

  it("leaves nothing behind when a migration fails, and says why it failed", async () => {
    const { target, asOwner } = guest("again");
    asOwner("CREATE SCHEMA again AUTHORIZATION again");
    const broken = laterVersion('CREATE TABLE "Half" ("id" TEXT);\nCREATE SCHEMA other;');
    const fails = () =>
      expect(migrate(broken, target)).rejects.toThrow(
        /permission denied for database[^]*Nothing was changed/,
      );
    await fails();
    expect(asOwner("SELECT count(*) FROM pg_tables WHERE schemaname = 'again'")).toBe("0");
    await migrate(root, target);
    await fails();
    expect((await migrate(root, target)).applied).toEqual([]);
  });

  it("starts where an earlier release recorded that its first start had failed", async () => {
    const { target, asOwner } = guest("stuck");
    asOwner(`GRANT ALL ON SCHEMA public TO stuck; SET ROLE stuck;
      CREATE TABLE _prisma_migrations (id VARCHAR(36) PRIMARY KEY, checksum VARCHAR(64) NOT NULL, finished_at TIMESTAMPTZ,
        migration_name VARCHAR(255) NOT NULL, logs TEXT, rolled_back_at TIMESTAMPTZ, started_at TIMESTAMPTZ NOT NULL DEFAULT now(),
        applied_steps_count INTEGER NOT NULL DEFAULT 0);
      INSERT INTO _prisma_migrations (id, checksum, migration_name) VALUES ('1', 'c', '20261120200954_initial')`);
    expect((await migrate(root, target)).applied).toContain("20261120200954_initial");
    expect((await migrate(root, target)).applied).toEqual([]);
  });

  it("connects with TLS and a private CA, or says which parameter is missing", async () => {
    const url = server.createDatabase("tls");
    vi.stubEnv("RECONCILE_FOLDER", folder);
    onTestFinished(() => void vi.unstubAllEnvs());
    const outcome = (query: string, host = "127.0.0.1") =>
      connectPostgresql(`${url.replace("127.0.0.1", host)}?${query}`).then(
        (connection) =>
          ask(connection, "SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()").finally(() =>
            connection.dispose(),
          ),
        explained,
      );
    expect(await outcome("")).toMatch(/no encryption.*\n.*add sslmode=verify-full/);
    for (const query of ["sslmode=require", "sslrootcert=system"])
      expect(await outcome(query)).toMatch(/certificate.*\n.*add sslrootcert=<file>/);
    expect(await outcome("sslmode=require&uselibpqcompat=true")).toBe(true);
    expect(await outcome("sslmode=require&sslrootcert=ca.pem")).toBe(true);
    expect(await outcome("sslrootcert=nope.pem")).toContain(
      `Cannot read ${path.join(folder, "nope.pem")}`,
    );
    expect(await outcome("sslmode=verify-full&sslrootcert=ca.pem", "localhost")).toMatch(
      /does not match.*\nUse the host name that the certificate is for/,
    );
    expect(await outcome("sslmode=verify-ca&sslrootcert=ca.pem", "localhost")).toBe(true);

    const target = at(`${url}?sslmode=verify-full&sslrootcert=ca.pem`);
    await migrate(root, target);
    const db = openDatabase(target);
    onTestFinished(() => db.$disconnect());
    expect(await db.user.count()).toBe(0);
    await (await pgBossDispatcher(db, target.url)).close();
  });

  describe.skipIf(pgbouncerMissing)(
    `behind PgBouncer${pgbouncerMissing ? `: skipped, ${pgbouncerMissing}` : ""}`,
    () => {
      async function pooled(name: string, mode?: "statement"): Promise<DatabaseTarget> {
        const bouncer = await startPgBouncer(server.createDatabase(name), mode);
        onTestFinished(() => bouncer.stop());
        return at(bouncer.url);
      }

      it("is detected, and a direct connection is not mistaken for it", async () => {
        const target = await pooled("detected");
        for (const [url, expected] of [
          [target.url, true],
          [server.createDatabase("direct"), false],
        ] as const) {
          const connection = await connectPostgresql(url);
          await connection.dispose();
          expect(connection.pooled).toBe(expected);
        }
      });

      it("migrates once, holds no lock afterwards, and runs the site, its queue and a restore", async () => {
        const target = await pooled("pooled");
        const starts = await Promise.all(
          [1, 2, 3, 4].map(() => migrate(root, target, { say() {} })),
        );
        expect(starts.filter(({ applied }) => applied.length > 0)).toHaveLength(1);
        expect(
          server.sql("pooled", "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'"),
        ).toBe("0");
        await withMigrationLock(target, async () => {
          for (let tries = 0; tries < 4; tries += 1) {
            await expect(
              withMigrationLock(target, async () => "got it too", {
                signal: AbortSignal.abort("waits"),
              }),
            ).rejects.toBe("waits");
          }
        });
        await passLabs(target);
        await backUpAndRestore(target);

        const db = openDatabase(target);
        onTestFinished(() => db.$disconnect());
        const dispatcher = await pgBossDispatcher(db, target.url);
        const { id } = await submit(db, await person(db), lab, { files: { "queue.ts": "// new" } });
        const job = await dispatcher.take((next) =>
          claimSubmission(db, "test/1/a/0", 60_000, new Date(), Infinity, { id: next }),
        );
        await dispatcher.close();
        expect(job?.submissionId).toBe(id);

        const membership = await joinSite(db, secrets, { role: "all", graders: 1 });
        expect(await whileUnused(target, async () => "unused")).toBeUndefined();
        await membership.leave();
        expect(await whileUnused(target, async () => "unused")).toBe("unused");
      });

      it("fails as an outage when the server is read-only, or takes no connections", async () => {
        const target = await pooled("outage");
        await migrate(root, target);
        const db = openDatabase(target);
        onTestFinished(() => db.$disconnect());
        const change = (setting: string) => {
          server.sql("postgres", `ALTER DATABASE outage ${setting}`);
          server.sql(
            "postgres",
            "SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE datname = 'outage'",
          );
        };
        const write = () => person(db).catch((error: Error) => outageOf(error) ?? error);

        change("SET default_transaction_read_only = on");
        expect(await write()).toBe("database-broken");
        change("ALLOW_CONNECTIONS false");
        // PgBouncer lets the first query wait, and refuses the next one itself.
        expect([await write(), await write()]).toEqual(["database-broken", "database-broken"]);
      });

      it("refuses statement mode with the fix", async () => {
        expect(await migrate(root, await pooled("single", "statement")).catch(explained)).toContain(
          "Set PgBouncer's pool_mode to transaction.",
        );
      });
    },
  );
});
