import { hash, randomBytes } from "node:crypto";
import { empty, join, type Sql, sqltag } from "@prisma/client/runtime/client";
import {
  type ColumnType,
  ColumnTypeEnum,
  type SqlDriverAdapter,
  type SqlQuery,
  type SqlQueryable,
} from "@prisma/driver-adapter-utils";
import type * as z from "zod";
import { readTime } from "./time";

/** An empty SQL fragment, for optional parts of a statement. */
export const nothing = empty;

/** A statement, or a part of one, in SQL that both databases accept. Values become parameters. */
export const sql: (
  text: TemplateStringsArray,
  ...values: (string | number | boolean | Date | null | Sql)[]
) => Sql = sqltag;

/**
 * The right side of `IN`, for at least one value. Each distinct statement is prepared and kept, so
 * the list is padded to a power of two.
 */
export function listOf(values: readonly string[]): Sql {
  const length = 2 ** Math.ceil(Math.log2(values.length));
  return sql`(${join(Array.from({ length }, (_, at) => values[at % values.length]))})`;
}

/**
 * Runs raw SQL on Prisma's connection. Prisma's client costs several times as much as a simple
 * statement, so the most frequent queries use this instead. See README.md for the rules.
 */
export interface Statements {
  /** Rejects if a row does not match `schema`. Define the schema once, outside the function. */
  rows<Row>(schema: z.ZodType<Row>, statement: Sql): Promise<Row[]>;
  /** Resolves to the number of rows that it changed. */
  run(statement: Sql): Promise<number>;
}

export interface SqlClient extends Statements {
  transaction<T>(work: (tx: Statements) => Promise<T>): Promise<T>;
}

export function sqlClient(connect: () => SqlDriverAdapter | Promise<SqlDriverAdapter>): SqlClient {
  return {
    ...statementsOn(connect),
    async transaction(work) {
      const transaction = await (await connect()).startTransaction();
      const tx = statementsOn(() => transaction);
      // PostgreSQL's adapter only releases the connection. The caller must send COMMIT or ROLLBACK.
      const endsItself = transaction.options.usePhantomQuery;
      let result;
      try {
        result = await work(tx);
        if (!endsItself) await tx.run(sql`COMMIT`);
      } catch (error) {
        // If the connection is lost, the original error is more useful.
        if (!endsItself) await tx.run(sql`ROLLBACK`).catch(() => undefined);
        await transaction.rollback();
        throw error;
      }
      await transaction.commit();
      return result;
    },
  };
}

function statementsOn(connect: () => SqlQueryable | Promise<SqlQueryable>): Statements {
  return {
    async rows(schema, statement) {
      const connection = await connect();
      const { columnNames, columnTypes, rows } = await connection.queryRaw(
        queryOf(statement, connection),
      );
      return rows.map((values) => {
        const row: Record<string, unknown> = {};
        columnNames.forEach((name, at) => (row[name] = readValue(values[at], columnTypes[at])));
        return parseRow(schema, row, statement);
      });
    },
    async run(statement) {
      const connection = await connect();
      return connection.executeRaw(queryOf(statement, connection));
    },
  };
}

/** Does not throw a ZodError, which routes would report as the client's mistake. */
function parseRow<Row>(schema: z.ZodType<Row>, row: unknown, statement: Sql): Row {
  const { success, data, error } = schema.safeParse(row);
  if (success) return data;
  const problems = error.issues.map(({ path, message }) => `${path.join(".")}: ${message}`);
  throw new Error(`Unexpected row (${problems.join("; ")}) from: ${statement.sql.trim()}`, {
    cause: error,
  });
}

/** A query that PostgreSQL prepares once for each connection, under this name. */
export interface NamedQuery extends SqlQuery {
  readonly name?: string;
}

const byValue = { scalarType: "unknown", arity: "scalar" } as const;

function queryOf(statement: Sql, { provider }: SqlQueryable): NamedQuery {
  const args = statement.values;
  const argTypes = args.map(() => byValue);
  if (provider === "sqlite") return { sql: statement.sql, args, argTypes };
  const { text } = statement;
  return { sql: text, args, argTypes, name: nameOf(text) };
}

const names = new Map<string, string>();

/**
 * The name is a digest, because Next's bundles each have a copy of this module but share the
 * connections.
 */
function nameOf(text: string): string {
  let name = names.get(text);
  if (!name) names.set(text, (name = hash("sha256", text, "base64url")));
  return name;
}

function readValue(value: unknown, type: ColumnType | undefined): unknown {
  if (value === null) return null;
  if (type === ColumnTypeEnum.DateTime) return readTime(value as string);
  if (type === ColumnTypeEnum.Boolean) return Boolean(value);
  return type === ColumnTypeEnum.Int64 ? Number(value) : value;
}

let idCount = 0;

/** An id for a row inserted by raw SQL. Like Prisma's cuids, these sort by creation time. */
export function newId(): string {
  const count = (idCount++ % 36 ** 4).toString(36).padStart(4, "0");
  return `c${Date.now().toString(36)}${count}${randomBytes(6).toString("hex")}`;
}
