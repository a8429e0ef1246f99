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
        },
        // Prisma's own queries have no name: their texts vary without bound.
        { statementNameGenerator: (query: NamedQuery) => query.name ?? "" },
      );
}

/** The path of an SQLite database. */
export function sqliteFile(target: DatabaseTarget): string {
  return target.url.slice("file:".length);
}
