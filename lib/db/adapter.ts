import { PrismaPg } from "@prisma/adapter-pg";
import type { SqlMigrationAwareDriverAdapterFactory } from "@prisma/driver-adapter-utils";
import type { Provider } from "./schema-source";
import type { NamedQuery } from "./sql";
import { SqliteAdapter } from "./sqlite-adapter";

export interface DatabaseTarget {
  readonly provider: Provider;
  /** `file:/absolute/path` or `postgresql://…`. */
  readonly url: string;
}

/** PostgreSQL compresses each draft that is saved, by default with a slow method. Does nothing where it has no lz4, or the host has chosen. */
const preferLz4 = `SELECT set_config(name, 'lz4', false) FROM pg_settings
  WHERE name = 'default_toast_compression' AND source = 'default' AND 'lz4' = ANY (enumvals)`;

export function adapterFor(target: DatabaseTarget): SqlMigrationAwareDriverAdapterFactory {
  return target.provider === "sqlite"
    ? new SqliteAdapter(target.url)
    : new PrismaPg(
        {
          connectionString: target.url,
          max: 10,
          connectionTimeoutMillis: 30_000,
          keepAlive: true,
          application_name: "reconcile",
          onConnect: (client) => client.query(preferLz4),
        },
        // Prisma's own queries have no name: their texts vary without bound.
        { statementNameGenerator: (query: NamedQuery) => query.name ?? "" },
      );
}

/** The path of an SQLite database. */
export function sqliteFile(target: DatabaseTarget): string {
  return target.url.slice("file:".length);
}
