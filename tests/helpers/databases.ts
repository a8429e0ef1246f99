import { createHash } from "node:crypto";
import { copyFileSync, existsSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, afterEach, beforeAll, describe } from "vitest";
import { type Database, type DatabaseTarget, openDatabase } from "@/lib/db/client";
import { migrate } from "@/lib/db/migrate";
import { readMigrations } from "@/lib/db/migrations";
import { root } from "@/scripts/launcher/root.mjs";
import {
  postgresBinaries,
  type PostgresServer,
  postgresSuffix,
  startPreparedPostgres,
} from "./postgres";

export { root };

export interface TestDatabases {
  /** A migrated, empty database of the test's own; closed and removed after it. */
  fresh(): Promise<Database>;
  /** Where the newest one is, for a second client or another process. */
  target(): DatabaseTarget;
}

/** Defines the same tests on SQLite and on PostgreSQL. `npm test` sets ONLY_SQLITE, to be quick. */
export function onEachDatabase(
  title: string,
  define: (databases: TestDatabases, provider: DatabaseTarget["provider"]) => void,
): void {
  describe(`${title} (SQLite)`, () => define(onSqlite(), "sqlite"));
  if (process.env.ONLY_SQLITE) return;

  describe.skipIf(!postgresBinaries())(`${title} (PostgreSQL)${postgresSuffix}`, () =>
    define(onPostgres(), "postgresql"),
  );
}

/**
 * Defines tests of rules that are the same code on both databases. They run on PostgreSQL, which is
 * stricter about types and the order of rows, and on SQLite where that is missing. Each database
 * orders concurrent writes in its own way, so a test of those needs {@link onEachDatabase}.
 */
export function onOneDatabase(title: string, define: (databases: TestDatabases) => void): void {
  if (process.env.ONLY_SQLITE || !postgresBinaries())
    describe(`${title} (SQLite)`, () => define(onSqlite()));
  else describe(`${title} (PostgreSQL)`, () => define(onPostgres()));
}

export function onSqlite(): TestDatabases {
  let prepared: string;
  let folder: string | undefined;
  beforeAll(async () => {
    prepared = await preparedSqlite();
  });
  return databases(
    async () => {
      folder = mkdtempSync(path.join(tmpdir(), "reconcile-db-"));
      const file = path.join(folder, "test.db");
      copyFileSync(prepared, file);
      return { provider: "sqlite", url: `file:${file}` };
    },
    () => {
      if (folder) rmSync(folder, { recursive: true, force: true });
    },
  );
}

function onPostgres(): TestDatabases {
  let server: PostgresServer;
  let admin: Database;
  let count = 0;
  const inUse: string[] = [];
  const finished: string[] = [];
  beforeAll(async () => {
    server = await startPreparedPostgres(migrationsDigest("postgresql"), (fresh) =>
      migrate(root, { provider: "postgresql", url: fresh.createDatabase("prepared") }),
    );
    admin = openDatabase({ provider: "postgresql", url: server.urlOf("postgres") });
  });
  afterAll(async () => {
    await admin?.$disconnect();
    await server?.stop();
  });
  return databases(
    async () => {
      // Each database that stays slows the server down. A test's own clients close after `afterEach`.
      for (const name of finished.splice(0))
        await admin.$executeRawUnsafe(`DROP DATABASE IF EXISTS ${name} WITH (FORCE)`);
      const name = `test_${++count}`;
      inUse.push(name);
      await admin.$executeRawUnsafe(`CREATE DATABASE ${name} TEMPLATE prepared`);
      return { provider: "postgresql", url: server.urlOf(name) };
    },
    () => void finished.push(...inUse.splice(0)),
  );
}

/**
 * The closed clients of earlier tests. A client compiles each query once, which takes longer than
 * most tests do, so the next test points it at its own database.
 */
const spareClients = new Map<DatabaseTarget["provider"], Database>();

function openWithSpareClient(target: DatabaseTarget): Database {
  const db = spareClients.get(target.provider) ?? openDatabase({ ...target });
  spareClients.delete(target.provider);
  Object.assign(db.$target, target);
  return db;
}

function databases(make: () => Promise<DatabaseTarget>, remove: () => void): TestDatabases {
  let target: DatabaseTarget | undefined;
  let open: Database | undefined;
  afterEach(async () => {
    await open?.$disconnect();
    if (open) spareClients.set(open.$target.provider, open);
    open = undefined;
    remove();
  });
  return {
    fresh: async () => {
      target = await make();
      return (open = openWithSpareClient(target));
    },
    target: () => {
      if (!target) throw new Error("ask for a fresh database first");
      return target;
    },
  };
}

function migrationsDigest(provider: DatabaseTarget["provider"]): string {
  return createHash("sha256")
    .update(JSON.stringify(readMigrations(root, provider)))
    .digest("hex")
    .slice(0, 16);
}

/** A migrated SQLite file, made once for each state of the migrations; tests copy it. */
async function preparedSqlite(): Promise<string> {
  const file = path.join(tmpdir(), `reconcile-prepared-${migrationsDigest("sqlite")}.db`);
  if (existsSync(file)) return file;
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile-prepare-"));
  const target: DatabaseTarget = {
    provider: "sqlite",
    url: `file:${path.join(folder, "prepared.db")}`,
  };
  await migrate(root, target);
  // Everything into the one file that is copied.
  const db = openDatabase(target);
  await db.$queryRawUnsafe("PRAGMA wal_checkpoint(TRUNCATE)");
  await db.$disconnect();
  renameSync(path.join(folder, "prepared.db"), file);
  rmSync(folder, { recursive: true, force: true });
  return file;
}
