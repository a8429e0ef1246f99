import { connect, type DatabaseTarget, sqliteFile, type Use } from "./adapter";
import { beginLongTransaction, endTransaction, withoutCreateSchema } from "./postgresql";
import type { Provider } from "./schema-source";
import { loadSqlite, SqliteConnection } from "./sqlite-connection";
import { readTime } from "./time";

/** A column's type, independent of the database. */
export type Kind = "text" | "integer" | "number" | "boolean" | "time";
/** A JSON value. Times are ISO strings. */
export type Value = string | number | boolean | null;

/** A connection with the same table and row interface on both databases, for backup and restore. */
export interface Session {
  readonly provider: Provider;
  /** The columns of each named table that exists, in a stable order. */
  tables(names: ReadonlySet<string>): Promise<ReadonlyMap<string, Readonly<Record<string, Kind>>>>;
  query(sql: string): Promise<Value[][]>;
  /** Yields all rows of a table, in batches. */
  rows(
    table: string,
    columns: Readonly<Record<string, Kind>>,
  ): AsyncIterable<readonly (readonly Value[])[]>;
  insert(
    table: string,
    columns: Readonly<Record<string, Kind>>,
    rows: readonly (readonly Value[])[],
  ): Promise<void>;
  /** Runs several statements and returns no rows. */
  script(sql: string): Promise<void>;
  /** Runs `work` with foreign key checks deferred, so that tables can be filled in any order. */
  inAnyOrder(work: () => Promise<void>): Promise<void>;
  /** Closes the session. On PostgreSQL, its writes are committed only if `keep`. */
  end(keep: boolean): Promise<void>;
}

/** Rows may be a megabyte each. */
const rowsAtATime = 50;

const kinds: Readonly<Record<string, Kind>> = {
  text: "text",
  integer: "integer",
  bigint: "integer",
  boolean: "boolean",
  datetime: "time",
  "timestamp without time zone": "time",
  real: "number",
  "double precision": "number",
};

function kindOf(table: string, column: string, type: string): Kind {
  const kind = kinds[type.toLowerCase()];
  if (!kind) {
    throw new Error(
      `Column ${column} of table ${table} is of type ${type}, which backups do not know yet.`,
    );
  }
  return kind;
}

const quoteName = (name: string) => `"${name.replaceAll('"', '""')}"`;
const listColumns = (columns: Readonly<Record<string, Kind>>) =>
  Object.keys(columns).map(quoteName).join(", ");

/** Opens a session. A read session sees one snapshot of the database, even while others write. */
export function openSession(
  target: DatabaseTarget,
  purpose: "read" | "write",
  use: Use = "maintenance",
): Promise<Session> {
  return target.provider === "sqlite"
    ? sqliteSession(sqliteFile(target), purpose === "read")
    : postgresqlSession(target, use);
}

async function sqliteSession(file: string, reading: boolean): Promise<Session> {
  await loadSqlite();
  const connection = new SqliteConnection(file);
  const query = async (sql: string, args: readonly Value[] = []) =>
    connection.execute(sql, args).rows as Value[][];
  if (reading) connection.execute("BEGIN");

  return {
    provider: "sqlite",
    async tables(names) {
      const found = new Map<string, Record<string, Kind>>();
      for (const [table] of await query(
        "SELECT name FROM sqlite_master WHERE type = 'table' ORDER BY name",
      )) {
        if (!names.has(String(table))) continue;
        const columns = await query(
          `SELECT name, type FROM pragma_table_info('${String(table)}') ORDER BY cid`,
        );
        found.set(
          String(table),
          Object.fromEntries(
            columns.map(([name, type]) => [
              String(name),
              kindOf(String(table), String(name), String(type)),
            ]),
          ),
        );
      }
      return found;
    },
    query,
    async *rows(table, columns) {
      const columnKinds = Object.values(columns);
      for (let last: Value = -1; ;) {
        const rows = await query(
          `SELECT ${listColumns(columns)}, rowid FROM ${quoteName(table)} WHERE rowid > ? ORDER BY rowid LIMIT ${rowsAtATime}`,
          [last],
        );
        if (rows.length === 0) return;
        last = rows.at(-1)?.at(-1) ?? null;
        yield rows.map((row) =>
          columnKinds.map((kind, index) => fromSqlite(kind, row[index] ?? null)),
        );
      }
    },
    async insert(table, columns, rows) {
      const args = rows.flatMap((row) =>
        Object.values(columns).map((kind, index) => toSqlite(kind, row[index] ?? null)),
      );
      const placeholders = `(${Object.keys(columns)
        .map(() => "?")
        .join(", ")})`;
      connection.execute(
        `INSERT INTO ${quoteName(table)} (${listColumns(columns)}) VALUES ${rows.map(() => placeholders).join(", ")}`,
        args,
      );
    },
    script: async (sql) => connection.executeScript(sql),
    async inAnyOrder(work) {
      connection.execute("PRAGMA foreign_keys = OFF");
      await work();
      const [first] = await query("PRAGMA foreign_key_check");
      if (first) {
        throw new Error(
          `A row of ${String(first[0])} refers to one of ${String(first[2])} that is not there.`,
        );
      }
    },
    async end() {
      if (reading) connection.execute("ROLLBACK");
      connection.close();
    },
  };
}

function fromSqlite(kind: Kind, value: Value): Value {
  if (value === null) return null;
  if (kind === "boolean") return Boolean(value);
  return kind === "time" ? readTime(value as string | number).toISOString() : value;
}

function toSqlite(kind: Kind, value: Value): Value {
  if (typeof value === "boolean") return value ? 1 : 0;
  return kind === "time" && typeof value === "string" ? value.replace("Z", "+00:00") : value;
}

async function postgresqlSession(target: DatabaseTarget, use: Use): Promise<Session> {
  const adapter = await connect(target, use);
  const transaction = await beginLongTransaction(adapter, "REPEATABLE READ").catch(
    async (error: unknown) => {
      await adapter.dispose();
      throw error;
    },
  );

  const query = async (sql: string) =>
    (await transaction.queryRaw({ sql, args: [], argTypes: [] })).rows as Value[][];
  const run = (sql: string, args: unknown[] = []) =>
    transaction.executeRaw({
      sql,
      args,
      argTypes: args.map(() => ({ scalarType: "unknown", arity: "scalar" })),
    });

  return {
    provider: "postgresql",
    async tables(names) {
      const found = new Map<string, Record<string, Kind>>();
      const columns =
        await query(`SELECT table_name::text, column_name::text, data_type::text FROM information_schema.columns
        WHERE table_schema = current_schema() ORDER BY table_name, ordinal_position`);
      for (const [table, column, type] of columns.map((row) => row.map(String)) as [
        string,
        string,
        string,
      ][]) {
        if (names.has(table))
          found.set(table, { ...found.get(table), [column]: kindOf(table, column, type) });
      }
      return found;
    },
    query,
    async *rows(table, columns) {
      await run(
        `DECLARE backup NO SCROLL CURSOR FOR SELECT ${listColumns(columns)} FROM ${quoteName(table)}`,
      );
      for (;;) {
        const rows = await query(`FETCH ${rowsAtATime} FROM backup`);
        if (rows.length === 0) break;
        yield rows.map((row) =>
          Object.values(columns).map((kind, index) => {
            const value = row[index] ?? null;
            return kind === "time" && value !== null
              ? new Date(value as string).toISOString()
              : value;
          }),
        );
      }
      await run("CLOSE backup");
    },
    async insert(table, columns, rows) {
      let parameterCount = 0;
      const placeholders = rows
        .map(
          () =>
            `(${Object.keys(columns)
              .map(() => `$${++parameterCount}`)
              .join(", ")})`,
        )
        .join(", ");
      await run(
        `INSERT INTO ${quoteName(table)} (${listColumns(columns)}) VALUES ${placeholders}`,
        rows.flat(),
      );
    },
    script: async (sql) => {
      await run(withoutCreateSchema(sql));
    },
    async inAnyOrder(work) {
      await run(alterReferences("DEFERRABLE INITIALLY DEFERRED"));
      await work();
      await run("SET CONSTRAINTS ALL IMMEDIATE");
      await run(alterReferences("NOT DEFERRABLE"));
    },
    async end(keep) {
      try {
        await endTransaction(transaction, keep);
      } finally {
        await adapter.dispose();
      }
    },
  };
}

/**
 * A statement that applies `how`, such as "NOT DEFERRABLE", to each of the schema's foreign keys.
 */
const alterReferences = (how: string) => `DO $$ DECLARE c record; BEGIN
  FOR c IN SELECT conrelid::regclass AS t, conname FROM pg_constraint WHERE contype = 'f' AND connamespace = quote_ident(current_schema())::regnamespace
  LOOP EXECUTE format('ALTER TABLE %s ALTER CONSTRAINT %I ${how}', c.t, c.conname); END LOOP; END $$`;
