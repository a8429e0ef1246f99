import { join, raw, sqltag } from "@prisma/client/runtime/client";
import type { Queryable } from "./client";
import type { Prisma } from "./generated/sqlite/client";

type Row<Table extends Prisma.ModelName> = Exclude<
  Prisma.TypeMap["model"][Table]["operations"]["createMany"]["args"]["data"],
  unknown[]
>;

const rowsPerStatement = 100;

/**
 * Inserts rows. Prisma's `createMany` compiles a query for each call, which costs ten times as much.
 * Supply the defaults that it would fill in: ids (`newId()`) and the current time.
 * @param rows all have the same columns. One that is undefined becomes null
 */
export async function insertEach<Table extends Prisma.ModelName>(
  db: Queryable,
  table: Table,
  rows: readonly Row<Table>[],
): Promise<void> {
  const names = Object.keys(rows[0] ?? {});
  const target = raw(`"${table}" (${names.map((name) => `"${name}"`).join(", ")})`);
  const toTuple = (row: object) =>
    sqltag`(${join(names.map((name): unknown => Reflect.get(row, name) ?? null))})`;

  for (let from = 0; from < rows.length; from += rowsPerStatement) {
    const tuples = rows.slice(from, from + rowsPerStatement).map(toTuple);
    await db.$executeRaw(sqltag`INSERT INTO ${target} VALUES ${join(tuples)}`);
  }
}
